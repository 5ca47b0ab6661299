// Says at once that a text is longer than its field's data-max-length. Unlike maxlength, this never cuts the text.
const announcer = document.getElementById("length-announcer");
/** What the server removes before it counts: controls other than white space, direction marks and zero-width spaces. */
const NOT_COUNTED = /(?![\s\u0085])\p{Cc}|\p{Bidi_Control}|[\u00ad\u200b\u2060\ufeff]/gu;
/** The message beside each field that is too long. */
const errors = new WeakMap();
let generatedIds = 0;

document.addEventListener("input", ({ target: field }) => {
  if (field.dataset?.maxLength) {
    const wasTooLong = errors.has(field);
    const message = check(field);
    // Only the first message is announced, because it changes with every key.
    if (!wasTooLong || !message) {
      announcer.textContent = message;
    }
  }
});
document.addEventListener("reset", ({ target: form }) => setTimeout(() => checkAll(form)));
document.addEventListener("hito:rows", ({ target }) => checkAll(target));
document.addEventListener("htmx:after:settle", ({ target }) => checkAll(target));
window.addEventListener("pageshow", () => checkAll(document));

function checkAll(place) {
  place.querySelectorAll("[data-max-length]").forEach(check);
}

/** Counts as PlainText.length does on the server. A line break is one character. */
function lengthOf(text) {
  return [...text.replace(NOT_COUNTED, "").normalize("NFC").trim()].length;
}

/** Shows or removes the field's message, and returns it. While there is one, the browser does not submit a plain form. */
function check(field) {
  const limit = Number(field.dataset.maxLength);
  const length = lengthOf(field.value);
  const message = length > limit ? announcer.dataset.tooLong.replace("{limit}", format(limit)).replace("{length}", format(length)) : "";
  const error = errors.get(field)?.isConnected ? errors.get(field) : serverError(field, limit);
  field.setCustomValidity(message);
  if (message) {
    show(field, error ?? createError(field), message);
  } else if (error) {
    remove(field, error);
  }
  return message;
}

/** The message about this field's length that came with the page. */
function serverError(field, limit) {
  const ids = lengthOf(field.defaultValue) > limit ? describedBy(field) : [];
  const id = ids.find((it) => it.endsWith("-length")) ?? ids.find((it) => it.endsWith("-error"));
  return id && document.getElementById(id);
}

function createError(field) {
  const error = Object.assign(document.createElement("p"), { id: `text-${++generatedIds}-length`, className: "length-error" });
  field.after(error);
  field.setAttribute("aria-describedby", [...describedBy(field), error.id].join(" "));
  return error;
}

function show(field, error, message) {
  errors.set(field, error);
  error.textContent = message;
  field.setAttribute("aria-invalid", "true");
}

function remove(field, error) {
  errors.delete(field);
  error.remove();
  const others = describedBy(field).filter((id) => id !== error.id);
  field.setAttribute("aria-describedby", others.join(" "));
  if (!others.some((id) => id.endsWith("-error"))) {
    field.removeAttribute("aria-invalid");
    field.classList.remove("is-invalid");
  }
}

function describedBy(field) {
  return field.getAttribute("aria-describedby")?.match(/\S+/g) ?? [];
}

function format(number) {
  return number.toLocaleString(document.documentElement.lang, { useGrouping: "always" });
}
