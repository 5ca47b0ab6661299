package org.hito.finance.accounting;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.hito.platform.text.NameNormaliser;
import org.hito.spreadsheet.table.Sheet;

/** The usual words for totals and balances. Other words are caught by the arithmetic of {@link RowDoubts} and {@link FileChecks}. */
final class RowWording {

    /** Tells "Saldo a 30 de junio" from the payment "Saldo a proveedor". */
    private static final String POINT_IN_TIME = "(\\d\\w*|la fecha|hoy|dia|corte|cierre|fin(al(es|izar)?)?|inicios?"
            + "|(ene(ro)?|feb(rero)?|mar(zo)?|abr(il)?|mayo?|jun(io)?|jul(io)?|ago(sto)?"
            + "|sep(t|tiembre)?|oct(ubre)?|nov(iembre)?|dic(iembre)?)\\d*)";

    private static final Pattern TOTAL = Pattern.compile("((sub ?|gran |grand )?total(es|s)?|sumas?)\\b.*");
    private static final Pattern OPENING =
            Pattern.compile("(saldos? (inicial|anterior)(es)?|(opening|beginning|previous) balance)\\b.*");
    private static final Pattern BALANCE = Pattern.compile(
            "(saldos? (final(es)?|actual|que|al?$|al? " + POINT_IN_TIME
                    + ")|nuevo saldo|(closing|ending) balance|balance (brought|carried|forward))\\b.*|saldos?|vienen?|van|pasan");

    private static final Pattern YEAR_END = Pattern.compile(
            "((asiento|comprobante|nota) (contable )?(de )?(cierre|apertura)|(cierre|apertura) (del? )?(la )?(ejercicio|ano|vigencia|periodo|contable|fiscal|anual|cuentas|\\d{4})|(closing|opening) (journal )?entr(y|ies)|year end clos(e|ing))\\b.*");

    private RowWording() {}

    /** Whether a concept names the entry that closes or opens a year's accounts. */
    static boolean isOfYearEnd(String concept) {
        return YEAR_END.matcher(NameNormaliser.of(concept)).matches();
    }

    static Optional<FileRow.Role> of(String text) {
        String plain = NameNormaliser.of(text);
        if (OPENING.matcher(plain).matches()) {
            return Optional.of(FileRow.Role.OPENING_BALANCE);
        }
        return BALANCE.matcher(plain).matches()
                ? Optional.of(FileRow.Role.BALANCE)
                : Optional.of(FileRow.Role.TOTAL)
                        .filter(it -> TOTAL.matcher(plain).matches());
    }

    static Optional<FileRow.Role> of(Sheet.Line line) {
        return line.cells().stream().flatMap(it -> of(it).stream()).findFirst();
    }

    /** A row without a date can be worded more freely, as in "Saldo en libros" or "Honorarios Total". */
    static Optional<FileRow.Role> ofUndated(Sheet.Line line) {
        List<String> texts = line.cells().stream().map(NameNormaliser::of).toList();
        return of(line).or(() -> Optional.of(FileRow.Role.BALANCE)
                        .filter(role -> texts.stream().anyMatch(it -> it.matches("(saldos?|balance)\\b.*"))))
                .or(() -> Optional.of(FileRow.Role.TOTAL)
                        .filter(role -> RowGroups.isSectionHeading(line)
                                || texts.stream().anyMatch(it -> it.matches(".* totals?"))));
    }
}
