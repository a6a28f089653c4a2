// Small aids for keyboard, pointer and focus, each in a script of its own.

import "./gestures/arrows.js";
import "./gestures/bookmark.js";
import "./gestures/copy.js";
import "./gestures/drag.js";
import "./gestures/focus.js";
import "./gestures/marks.js";
import "./gestures/spoken.js";
import "./gestures/switch.js";
