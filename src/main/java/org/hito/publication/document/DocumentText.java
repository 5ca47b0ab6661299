package org.hito.publication.document;

import java.math.BigDecimal;
import java.text.NumberFormat;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.hito.platform.i18n.LargeAmountFormatter;
import org.hito.platform.print.Block;
import org.springframework.context.MessageSource;

/** Writes the document's own words, and its numbers and dates as people say them. */
record DocumentText(MessageSource messages, Locale locale) {

    private static final String PREFIX = "cluster-document.";
    private static final BigDecimal MILLION = BigDecimal.valueOf(1_000_000);
    private static final int SIGNIFICANT_DIGITS = 3;

    String get(String key, Object... arguments) {
        return shared(PREFIX + key, arguments);
    }

    /** A heading about the present, or its variant with a year if the answers below it were approved in an earlier one. */
    String present(String key, Approval approval, LocalDate today) {
        return approval.day() != null && approval.day().getYear() < today.getYear()
                ? get(key + ".then", String.valueOf(approval.day().getYear()))
                : get(key);
    }

    /** A text that other pages use too, by its whole key. */
    String shared(String key, Object... arguments) {
        return messages.getMessage(key, arguments, locale);
    }

    String number(BigDecimal value) {
        NumberFormat format = NumberFormat.getNumberInstance(locale);
        format.setMaximumFractionDigits(Math.max(0, value.scale()));
        return format.format(value);
    }

    /** "900 personas", or "74 millones de dólares" if the unit is the code of a currency. */
    String measure(BigDecimal value, String unit) {
        return line(measure(value, unit, ""));
    }

    Block.Figure measure(BigDecimal value, String unit, String label) {
        if (!currency(unit).equals(unit)) {
            return money(value, unit, label);
        }
        return unit.equals("%")
                ? new Block.Figure(percent(value), "", label)
                : new Block.Figure(number(value), unit, label);
    }

    String percent(BigDecimal value) {
        return get("percent", number(value));
    }

    /** "5,4" and "billones de pesos". From a million on, the digits after the third are cut off, but no whole ones. */
    Block.Figure money(BigDecimal amount, String currency, String label) {
        String unit = currency(currency);
        String scales = shared("form.amount.scales");
        return LargeAmountFormatter.scaled(amount, scales, 0)
                .filter(whole -> amount.compareTo(MILLION) >= 0)
                .flatMap(whole -> LargeAmountFormatter.scaled(
                        amount,
                        scales,
                        Math.max(0, SIGNIFICANT_DIGITS - whole.count().precision())))
                .map(it -> new Block.Figure(
                        number(it.count().stripTrailingZeros()), get("scaled", it.word(), unit), label))
                .orElseGet(() -> new Block.Figure(number(amount.stripTrailingZeros()), unit, label));
    }

    String money(BigDecimal amount, String currency) {
        return line(money(amount, currency, ""));
    }

    private static String line(Block.Figure figure) {
        return (figure.value() + " " + figure.unit()).strip();
    }

    /** The name of a currency, or else the code as it is. */
    String currency(String code) {
        return Objects.requireNonNullElse(messages.getMessage(PREFIX + "currency." + code, null, code, locale), code);
    }

    /** "12 de marzo de 2027" */
    String day(LocalDate day) {
        return pattern("day", day);
    }

    /** "mar 2027" */
    String month(LocalDate day) {
        return pattern("month", day);
    }

    String pattern(String name, LocalDate day) {
        return DateTimeFormatter.ofPattern(get("format." + name), locale).format(day);
    }

    /** "A, B y C" */
    String list(List<String> items) {
        int last = items.size() - 1;
        if (last < 1) {
            return String.join("", items);
        }
        // Spanish writes "e" for "y" before the sound of an i.
        boolean soundsLikeI = items.get(last).matches("(?iu)h?[ií](?![aeou]).*");
        return get(soundsLikeI ? "and-before-i" : "and", String.join(", ", items.subList(0, last)), items.get(last));
    }

    /** Says when the council approved these parts, or that it has approved none of them yet. */
    String approval(List<Approval> parts) {
        if (!parts.isEmpty() && parts.stream().allMatch(Approval::pending)) {
            return get("not-approved");
        }
        Map<Boolean, List<String>> days = parts.stream()
                .filter(it -> it.day() != null)
                .distinct()
                .sorted(Comparator.comparing(it -> Objects.requireNonNull(it.day())))
                .collect(Collectors.groupingBy(
                        it -> it.state() == Approval.State.IMPORTED,
                        TreeMap::new,
                        Collectors.mapping(this::approvedOn, Collectors.toList())));
        return days.entrySet().stream()
                .map(it -> get(it.getKey() ? "approved-earlier" : "approved", list(it.getValue())))
                .collect(Collectors.joining(". "));
    }

    private String approvedOn(Approval approval) {
        boolean conditional = approval.state() == Approval.State.APPROVED_WITH_CONDITIONS;
        return get(
                conditional ? "approved.with-conditions" : "approved.on", day(Objects.requireNonNull(approval.day())));
    }
}
