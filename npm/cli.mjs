#!/usr/bin/env node
// The program of the npm package: npx grapevine COMMAND. docs/install.md shows it.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { copySite, site } from "./site.mjs";

const usage = `Usage: npx grapevine COMMAND

  run LAB [...]       run a lab without a browser; npx grapevine run help tells more
  serve [-port N]     serve the site on localhost (port 8080; 0: any)
  site DIR            put the site into DIR, for any static host
  scorm LAB FILE.zip  a lab with its lesson, for the gradebook of Moodle, Canvas or Blackboard
`;

const [command = "help", ...args] = process.argv.slice(2);
switch (command) {
  case "run":
  case "bridge":
  case "judge": { // bridge and judge need the native program, and the engine says so
    const { play } = await import("./engine.mjs");
    await play([command, ...args]);
    break;
  }
  case "scorm": {
    const dir = mkdtempSync(path.join(tmpdir(), "grapevine-"));
    process.on("exit", () => rmSync(dir, { recursive: true }));
    await copySite(dir);
    const { play } = await import("./engine.mjs");
    await play(["scorm", "-site", dir, ...args]);
    break;
  }
  case "serve":
    process.argv.splice(2, 1, "-dir", site);
    await import("../tools/site/serve.mjs");
    break;
  case "site":
    if (args.length !== 1 || args[0].startsWith("-")) fail("site takes the folder to put the site into: npx grapevine site DIR");
    await copySite(args[0]).catch((error) => fail(`site: ${error.message}`));
    break;
  case "help":
  case "-h":
  case "-help":
  case "--help":
    process.stdout.write(usage);
    break;
  default:
    process.stderr.write(usage);
    fail(`there is no command "${command}"`);
}

/** The caller asked for what cannot be done. @param {string} why @returns {never} */
function fail(why) {
  process.stderr.write(`grapevine: ${why}\n`);
  process.exit(2);
}
