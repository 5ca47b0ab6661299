package org.hito.spreadsheet.value;

import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.hito.form.typed.QuantityParser;
import org.hito.spreadsheet.table.NamedCurrency;
import org.jspecify.annotations.Nullable;

/**
 * What a text of a file says about the unit of its numbers.
 *
 * @param name a currency code or another unit, such as "toneladas"; empty if the text names none
 */
public record StatedUnit(@Nullable StatedScale scale, String name) {

    public static final StatedUnit NONE = new StatedUnit(null, "");

    private static final Pattern INTRODUCED = Pattern.compile(
            "(?iu)(?:\\b(?:en|in|de|of) |\\(|\\b(?:moneda|divisa|currency):? )(?=((?-i:[A-Z]{3})(?=\\)|\\.?$)"
                    + "|(?:pesos|d[oó]lares|dollars|euros|cop|usd|eur)\\b|us ?\\$))");
    private static final Pattern MEASURE = Pattern.compile(
            "(?iu)(?:\\b(?:en|in|de|of) |\\(|: )"
                    + "(ton(?:eladas|nes|s)?|kilo(?:gram[oa]?)?s|kg|hect[aá]reas|hectares|litros|litres|galones|barriles|[kmg]wh)\\b");
    private static final Pattern OF_HEADING = Pattern.compile(
            "(?iu)(?:\\((?:en |in )?(?=.*\\)$)|^(?:valor|value|cantidad) [ei]n )(\\p{L}{2,}(?:[ /]\\p{L}+)*)\\)?$");
    private static final Pattern SUFFIX = Pattern.compile("(?i) ?[(\\[]| [ei]n | (?=\\S+$)");
    /** In the singular, "peso" is a weight and "Euro" part of a name. */
    private static final Pattern NO_CURRENCY = Pattern.compile("(?i)\\b(peso(?! col)|euro(?= \\p{L}))\\b");

    private static final Pattern AMOUNT =
            Pattern.compile("(\\$|\\b[A-Z]{3}) ?\\d{1,3}[.,]\\d{3}|(?<=\\d)[.,]\\d{3}([.,]\\d\\d)? \\S+");

    /** An exchange rate, a quoted amount such as "50 millones", or a name such as "Mil Empresas" or "Ruta del Millón". */
    private static final Pattern MENTION = Pattern.compile(
            "(?iu)\\b(trm|cambio|precio|cotizaci[oó]n) del (d[oó]lar|euro)\\b"
                    + "|\\bde \\$? ?\\d[\\d.,]* (mil )?millones( de (pesos|d[oó]lares|euros))?"
                    + "|(?<!\\ben )\\bmil (?!mill|de |pesos|d[oó]lares|euros|cop|usd|eur)(?=\\p{L})|\\bdel mill[oó]n\\b");

    /** Reads a heading, or the name of a series. */
    public static StatedUnit ofHeading(String text) {
        Optional<String> name = Optional.of("%")
                .filter(text::contains)
                .or(() -> currencyIn(text))
                .or(() -> found(OF_HEADING, text)
                        .filter(it -> StatedScale.in(it).isEmpty())
                        .findFirst())
                .or(() -> introducedIn(text));
        return new StatedUnit(StatedScale.in(text).orElse(null), name.orElse(""));
    }

    /** Reads a title or a footnote. The currency of an amount that it quotes is not that of the table. */
    static StatedUnit ofNote(String note) {
        String text = MENTION.matcher(note).replaceAll(" ");
        Optional<String> name =
                introducedIn(text).or(() -> currencyIn(AMOUNT.matcher(text).replaceAll("")));
        return new StatedUnit(StatedScale.in(text).orElse(null), name.orElse(""));
    }

    /** Reads a cell of a column for scales or currencies, in which "1000" is a factor. */
    static StatedUnit ofCell(String text) {
        return new StatedUnit(
                StatedScale.in("(" + text.replaceFirst("^(?=1[.,]?000)", "x") + ")")
                        .orElse(null),
                NamedCurrency.code(text).orElse(""));
    }

    private static Optional<String> introducedIn(String text) {
        return Stream.concat(
                        found(INTRODUCED, text).flatMap(it -> NamedCurrency.code(it).stream()), found(MEASURE, text))
                .findFirst();
    }

    private static Optional<String> currencyIn(String text) {
        return Optional.ofNullable(NamedCurrency.in(NO_CURRENCY.matcher(text).replaceAll(" ")))
                .map(Enum::name);
    }

    private static Stream<String> found(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(it -> it.group(1));
    }

    /** "Valor" for "Valor (millones)", "Valor en dólares" or "Valor USD". Other headings stay as they are. */
    public static String withoutUnit(String heading) {
        return SUFFIX.matcher(heading)
                .results()
                .filter(it -> it.start() > 0
                        && ofHeading(heading.substring(it.start())).hasScaleOrCurrency())
                .map(it -> heading.substring(0, it.start()))
                .findFirst()
                .orElse(heading);
    }

    boolean hasScaleOrCurrency() {
        return scale != null || currency().isPresent();
    }

    /** The ISO code. */
    public Optional<String> currency() {
        return NamedCurrency.code(name);
    }

    /** What this leaves open, the other may say. */
    public StatedUnit or(StatedUnit other) {
        return new StatedUnit(scale == null ? other.scale : scale, name.isEmpty() ? other.name : name);
    }

    /** Such as "millones USD". A name with a scale of its own stays as it is. */
    public String text() {
        return scale == null || QuantityParser.scale(name) > 0 ? name : (scale.words() + " " + name).strip();
    }
}
