package bridge

import (
	"fmt"
	"net"
	"net/netip"
	"strings"
)

// Some protocols have servers tell their clients where to find the others:
// Kafka's do. What they tell, and what the bridge prints, must be an address
// that clients can connect to. Whoever listens on all addresses of the machine,
// 0.0.0.0, has to choose one.

// advertised is the address that programs are told for a listener: as it
// listens, or with the host that was asked for, or, if it listens everywhere,
// with the machine's own.
func advertised(listening netip.AddrPort, asked string, machine []netip.Addr) string {
	ip := listening.Addr().Unmap()
	host := ip.String()
	switch {
	case asked != "":
		host = asked
	case ip.IsUnspecified() && len(machine) > 0:
		host = machine[0].String()
	case ip.IsUnspecified(): // nobody else can reach this machine
		host = "127.0.0.1"
	}
	return net.JoinHostPort(host, fmt.Sprint(listening.Port()))
}

// choice is a notice that the machine has more addresses than the one that programs are told,
// which others may be unable to reach; "" if it has only that one.
func choice(machine []netip.Addr) string {
	if len(machine) < 2 {
		return ""
	}
	var others []string
	for _, ip := range machine[1:] {
		others = append(others, ip.String())
	}
	return fmt.Sprintf("Programs are told %v. This machine has other addresses too (%s): -advertise HOST tells one of those.\n", machine[0], strings.Join(others, ", "))
}

// readAdvertise checks the value of -advertise.
func readAdvertise(value string) (host string, err error) {
	host = strings.TrimSuffix(strings.TrimPrefix(value, "["), "]")
	if ip, err := netip.ParseAddr(host); err == nil {
		if ip.IsUnspecified() {
			return "", fmt.Errorf("-advertise %s: nobody can connect to that; expected the address or name that programs use, such as 192.168.1.5", value)
		}
		return host, nil
	}
	name, port, hasPort := strings.Cut(host, ":")
	if hasPort {
		return "", fmt.Errorf("-advertise %s: expected a host alone, such as %s; the ports, here %q, are those of -listen", value, name, port)
	}
	for _, c := range host {
		if !(c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '.' || c == '-' || c == '_') {
			return "", fmt.Errorf("-advertise %s: expected an address or a host's name, such as 192.168.1.5", value)
		}
	}
	if host == "" {
		return "", fmt.Errorf("-advertise: expected an address or a host's name, such as 192.168.1.5")
	}
	return host, nil
}

// machineAddrs are the addresses at which others may reach this machine, the
// likeliest first: IPv4, which people can type, and in the order of the
// interfaces, in which the machine's own come before those of containers.
func machineAddrs() (all []netip.Addr) {
	interfaces, err := net.Interfaces()
	if err != nil {
		return nil
	}
	const wanted, unwanted = net.FlagUp | net.FlagRunning, net.FlagLoopback | net.FlagPointToPoint
	var six []netip.Addr
	for _, one := range interfaces {
		if one.Flags&(wanted|unwanted) != wanted {
			continue
		}
		addrs, _ := one.Addrs()
		for _, a := range addrs {
			prefix, err := netip.ParsePrefix(a.String())
			switch ip := prefix.Addr(); {
			case err != nil || !ip.IsGlobalUnicast():
			case ip.Is4():
				all = append(all, ip)
			default:
				six = append(six, ip)
			}
		}
	}
	return append(all, six...)
}
