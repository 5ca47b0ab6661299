package org.hito.finance.accounting;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.finance.ledger.Movement;
import org.hito.platform.colombia.TaxId;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.spreadsheet.table.Workbook;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.support.ResourceBundleMessageSource;

/** Reads accounting files for an initiative with four pledges, without a database. */
final class AccountingFiles {

    static final MessageSource TEXTS = texts();
    private static final FundingSourceMatcher.Project BRAND =
            new FundingSourceMatcher.Project(UUID.randomUUID(), "Marca", "PR-2026-001");
    static final FundingSourceMatcher SOURCES = new FundingSourceMatcher(
            List.of(
                    pledge("Alcaldía", "890905211", "Estudios", null, "COP"),
                    pledge("Telares S.A.S.", "900123456", "Ferias", null, "COP"),
                    pledge("Telares S.A.S.", "900123456", "Diseño de marca", BRAND, "COP"),
                    pledge("BID", "800100200", "Misiones", null, "USD")),
            List.of(BRAND),
            Map.of());

    /** The answers for a bank account that holds the first pledge. */
    static final Map<String, String> BANK = Map.of(
            "debit",
            "RECEIVED",
            "amounts",
            "SIGNED",
            "dateOrder",
            "DMY",
            "contribution",
            SOURCES.pledges().get(0).id().toString());

    private static final AccountingSchema SCHEMA = new AccountingSchema(TEXTS, SOURCES, false);

    private AccountingFiles() {}

    static Mapping map(String text, Map<String, String> answers) {
        return map(new SheetReader().paste(text), answers);
    }

    static Mapping map(Workbook file, Map<String, String> answers) {
        return Mapping.of(SCHEMA, List.of(file), new Answers(answers));
    }

    static AccountingFileReader read(String text) {
        return read(text, Map.of());
    }

    static AccountingFileReader read(String text, Map<String, String> answers) {
        return read(map(text, answers));
    }

    static AccountingFileReader read(Mapping mapping) {
        mapping.requireValid(TEXTS);
        return new AccountingFileReader(mapping.sheet(), SCHEMA, TEXTS);
    }

    /** Of the columns and of the preview. */
    static List<Question> openQuestions(Mapping mapping) {
        AccountingFileReader file = read(mapping);
        return Stream.of(
                        mapping.openQuestions().stream(),
                        file.sourceQuestions().stream(),
                        file.sheet().rows().all().stream().flatMap(it -> file.sheet().doubt(it).stream()))
                .flatMap(it -> it)
                .filter(Question::open)
                .distinct()
                .toList();
    }

    /** What an empty ledger would get, as "received/spent". */
    static String booked(Mapping mapping) {
        CashTotal sum = read(mapping).rows().stream()
                .filter(it -> it.doubt() == null)
                .map(it -> CashTotal.of(
                        it.values().kind() == Movement.Kind.SPENT, it.values().amount()))
                .reduce(CashTotal.ZERO, CashTotal::plus);
        return sum.received().toPlainString() + "/" + sum.spent().toPlainString();
    }

    private static FundingSourceMatcher.Pledge pledge(
            String name,
            String taxId,
            String purpose,
            FundingSourceMatcher.@Nullable Project project,
            String currency) {
        return new FundingSourceMatcher.Pledge(
                UUID.randomUUID(), name, new TaxId(taxId), purpose, project, currency, true);
    }

    private static MessageSource texts() {
        ResourceBundleMessageSource texts = new ResourceBundleMessageSource();
        texts.setBasenames("i18n/finance", "i18n/choices", "i18n/spreadsheet");
        texts.setDefaultEncoding("UTF-8");
        texts.setFallbackToSystemLocale(false);
        return texts;
    }
}
