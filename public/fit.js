// Asks the page around this one for a frame of the right height, in the two ways that
// learning platforms have: H5P's handshake (its script h5p-resizer.js stands in the
// page) and the message lti.frameResize. Other pages hear them and do nothing.
//
// The height comes from the width and from what is shown. A new height does not
// change the width, so resizing cannot loop.

/** @type {Record<string, {ratio: number, least: number, most: number}>} */
const shapes = {
  stage: { ratio: 3 / 4, least: 240, most: 640 },
  playback: { ratio: 3 / 4, least: 360, most: 720 },
  all: { ratio: 2 / 3, least: 640, most: 900 },
};

const scrollBar = 20; // pixels: one that comes with the new height takes no more of the width

/** @param {string} show */
export function fitFrame(show) {
  if (parent === window) return;
  const { ratio, least, most } = shapes[show] ?? shapes.playback;
  let width = 0;
  let greeted = false;
  const height = () => Math.round(Math.min(Math.max(width * ratio, least), most));
  const tellH5P = (/** @type {string} */ action, size = {}) => parent.postMessage({ context: "h5p", action, ...size }, "*");
  const prepare = () => greeted && tellH5P("prepareResize", { scrollHeight: height(), clientHeight: height() });

  function measure() {
    if (innerWidth === 0 || Math.abs(innerWidth - width) <= scrollBar) return; // 0: it is not shown
    width = innerWidth;
    const wish = { subject: "lti.frameResize", height: height() };
    // Canvas reads both; newer pages want an object, older ones (Pressbooks, Moodle's plugin) text.
    for (const message of [wish, JSON.stringify(wish)]) parent.postMessage(message, "*");
    prepare();
  }

  addEventListener("resize", measure);
  addEventListener("message", ({ source, data }) => {
    if (source !== parent || data?.context !== "h5p") return;
    if (data.action === "ready") tellH5P("hello"); // its script came later than we
    if (data.action === "hello") greeted = true;
    if (data.action === "hello" || data.action === "resize") prepare();
    if (data.action === "resizePrepared") tellH5P("resize", { scrollHeight: height() });
  });
  measure();
  tellH5P("hello");
}
