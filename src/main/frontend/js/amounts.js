// Amounts stand with their thousands apart, except while somebody types in the field. What is typed in other ways is read by the server.
const language = document.documentElement.lang;
const [, thousands, , decimal] = new Intl.NumberFormat(language)
  .formatToParts(12345.5)
  .map((part) => part.value);

// The browser puts the caret, or selects everything, only after this event.
document.addEventListener("focusin", (event) => amount(event.target) && setTimeout(() => bare(event.target)));
document.addEventListener("focusout", (event) => {
  const field = amount(event.target);
  const digits = field && plain(field.value);
  if (digits) {
    const [whole, cents] = digits.split(decimal);
    field.value = grouped(whole) + (Number(cents) ? decimal + cents.padEnd(2, "0") : "");
  }
});

// The words describe the field and are no live region, so a screen reader does not announce every digit.
// Other scripts fill several fields at once, and the browser restores them when the user comes back to a page.
for (const type of ["input", "change", "hito:rows", "pageshow"]) {
  window.addEventListener(type, () => document.querySelectorAll("input[data-amount]").forEach(showWords));
  window.addEventListener(type, () => document.querySelectorAll("[data-sum]").forEach(showTotal));
}

/** Hides the total while an amount is written in a way that only the server reads, such as "5 millones". */
function showTotal(total) {
  const values = [...total.closest(".hf-list-set").querySelectorAll("input[data-summand]")]
    .filter((field) => field.dataset.summand === total.dataset.sum && field.value.trim())
    .map((field) => plain(field.value.replace("$", "")));
  total.hidden = values.length === 0 || values.includes(null);
  if (!total.hidden) {
    const sum = values.reduce((all, value) => all + Number(value.replace(decimal, ".")), 0);
    total.querySelector("strong").textContent = sum.toLocaleString(language, { maximumFractionDigits: 2 });
  }
}

function showWords(field) {
  const words = document.getElementById(`${field.id}-words`);
  const text = words && inWords(field.value, words.dataset.scales);
  if (words && words.textContent !== text) {
    words.textContent = text;
  }
}

/** Mirrors AmountWords on the server. Either sign may separate thousands, and one or two digits after it are cents. */
function inWords(text, scales) {
  const typed = /^(\d+|[1-9]\d{0,2}(?:[.,'’]\d{3})+)(?:[.,]\d{0,2})?$/.exec(text.replace(/[\s$€]/g, ""));
  const digits = typed ? typed[1].replace(/\D/g, "").replace(/^0+/, "") : "";
  if (Number(digits) < 10000) {
    return "";
  }
  const [zeros, singular, plural] = scales
    .split(",")
    .map((scale) => scale.split(":"))
    .findLast((scale) => digits.length > Number(scale[0]));
  const fraction = digits.slice(-zeros).slice(0, 2).replace(/0+$/, "");
  const count = grouped(digits.slice(0, -zeros)) + (fraction ? decimal + fraction : "");
  return `${count} ${count === "1" ? singular : plural}`;
}

function grouped(digits) {
  return digits.replace(/\B(?=(\d{3})+$)/g, thousands);
}

function amount(field) {
  return field.matches?.("input[data-amount]") ? field : null;
}

/** Leaves the caret, or what is selected, between the same digits. */
function bare(field) {
  const written = field.value;
  const digits = plain(written);
  if (digits && digits !== written && document.activeElement === field) {
    const [start, end] = [field.selectionStart, field.selectionEnd].map(
      (at) => written.slice(0, at).replaceAll(thousands, "").length,
    );
    field.value = digits;
    field.setSelectionRange(start, end);
  }
}

/** Digits and the decimal sign of the language, or nothing for what is written otherwise. */
function plain(text) {
  const separated = new RegExp(`^\\d{1,3}(\\${thousands}\\d{3})+(\\${decimal}\\d{1,2})?$`);
  const bare = new RegExp(`^\\d+(\\${decimal}\\d{1,2})?$`);
  const written = text.trim();
  return separated.test(written) ? written.replaceAll(thousands, "") : bare.test(written) ? written : null;
}
