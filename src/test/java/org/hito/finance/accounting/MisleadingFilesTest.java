package org.hito.finance.accounting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.spreadsheet.file.SheetReader;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.core.io.ClassPathResource;

/** Reads bank statements and ledgers that would give wrong money if they were taken as they stand. */
class MisleadingFilesTest {

    private static final String PLEDGE =
            AccountingFiles.SOURCES.pledges().get(0).id().toString();

    @Test
    void datesThatASpreadsheetSwappedWaitForAnAnswer() {
        Mapping asked = map("bank-month-day-mangled.xlsx", "debit", "SPENT");
        assertThat(keys(asked)).contains("convertedDates");
        assertThat(AccountingFiles.read(asked).rows()).isEmpty();

        Mapping restored = map("bank-month-day-mangled.xlsx", "debit", "SPENT", "convertedDates", "SWAPPED");
        assertThat(booked(restored)).isEqualTo("20000000/7370000");
        assertThat(days(restored))
                .containsExactly("2026-04-30", "2026-04-21", "2026-04-14", "2026-04-10", "2026-04-07", "2026-04-06");
    }

    @Test
    void aBanksOwnWordsAreAskedAboutAndTheSumsComparedWithItsFooter() {
        Mapping asked = map("bank-type-words.csv");
        assertThat(booked(asked)).isEqualTo("0/0");
        Map<String, String> answers = new HashMap<>();
        AccountingFiles.openQuestions(asked).stream()
                .filter(it -> it.key().startsWith("type."))
                .forEach(it -> answers.put(it.key(), it.key().contains("debito") ? "SPENT" : "RECEIVED"));
        assertThat(answers).hasSize(3);

        Mapping answered = asked.with(new Answers(answers));
        assertThat(booked(answered)).isEqualTo("26000000/5550000");
        assertThat(AccountingFiles.read(answered).sheet().checks())
                .extracting(FileCheck::agrees)
                .containsExactly(true);
    }

    @Test
    void datesWithoutSeparatorsAreRead() {
        Mapping mapping = map(
                "bank-ddmmyyyy-no-headings.csv",
                "headingRow",
                "0",
                "amounts",
                "SIGNED",
                "column.A",
                "DAY",
                "column.B",
                "",
                "column.C",
                "CONCEPT",
                "column.D",
                "AMOUNT",
                "column.E",
                "");
        assertThat(days(mapping)).containsExactly("2026-04-06", "2026-04-15", "2026-04-22");
        assertThat(booked(mapping)).isEqualTo("20000000/5550000");
    }

    @Test
    void anAmountThatCommasHaveSplitWaits() {
        AccountingFileReader file = AccountingFiles.read(map("ledger-split-amount.csv"));
        assertThat(file.rows()).extracting(AccountingRow::number).containsExactly(2, 4, 5);
        assertThat(file.problems().get(3).key()).endsWith("split-amount");
    }

    @Test
    void theClosingEntryOfAYearIsLeftOut() {
        Mapping mapping = map("ledger-closing-entry.csv", "debit", "SPENT");
        assertThat(booked(mapping)).isEqualTo("0/2900000");
        assertThat(AccountingFiles.read(mapping).leftOut().get(5).key()).endsWith("YEAR_END");
    }

    @ParameterizedTest
    @CsvSource({
        "01/01/2027,Asiento de apertura,0/8,0",
        "04/01/2027,Asiento de apertura,0/8,1",
        "18/12/2026,Cierre del año con los empresarios,0/8,1",
        "31/12/2026,Cierre de la feria,50/8,0"
    })
    void theSameWordsOnAnotherDayAreAskedAbout(String day, String concept, String booked, int questions) {
        Mapping mapping = AccountingFiles.map(
                "Fecha;Concepto;Valor\n14/12/2026;Taxi;-8\n" + day + ";" + concept + ";50", AccountingFiles.BANK);
        assertThat(booked(mapping)).isEqualTo(booked);
        assertThat(keys(mapping)).hasSize(questions);
    }

    @Test
    void aClosingEntryThatEmptiesTheAccountIsNoSecondLeg() {
        Mapping mapping = AccountingFiles.map(
                "Fecha;Concepto;Débito;Crédito\n13/12/2026;Giro;50;\n14/12/2026;Taxi;;8\n31/12/2026;Cierre del ejercicio;;42",
                AccountingFiles.BANK);
        assertThat(booked(mapping)).isEqualTo("50/8");
    }

    @Test
    void bothLegsOfAVoucherWaitForTheAccount() {
        Mapping asked = map("ledger-both-legs-voucher-type.csv", "debit", "RECEIVED", "columnFor.TYPE", "H");
        assertThat(booked(asked)).isEqualTo("0/0");
        Question accounts = AccountingFiles.openQuestions(asked).stream()
                .filter(it -> it.choice() != Question.Choice.ONE)
                .findFirst()
                .orElseThrow();
        String bank = accounts.options().stream()
                .map(Question.Option::value)
                .filter(it -> it.contains("111005"))
                .findFirst()
                .orElseThrow();
        assertThat(booked(asked.with(Answers.NONE.with(accounts.key(), bank)))).isEqualTo("50000000/8900000");
    }

    @Test
    void voidRowsAreLeftOutAndTheOtherStatesAskedAbout() {
        Mapping mapping = map("ledger-void-words.csv");
        assertThat(AccountingFiles.read(mapping).leftOut()).containsOnlyKeys(3, 4);
        assertThat(AccountingFiles.openQuestions(mapping))
                .extracting(it -> it.text().in(AccountingFiles.TEXTS))
                .anyMatch(it -> it.contains("Estado"));
    }

    @Test
    void theOnlyColumnOfNumbersIsTheAmount() {
        assertThat(booked(AccountingFiles.map(
                        "Fecha;Concepto;Platica\n13/03/2026;Giro;50\n14/03/2026;Taxi;-8", AccountingFiles.BANK)))
                .isEqualTo("50/8");
    }

    private static Mapping map(String name, String... given) {
        Map<String, String> answers = new HashMap<>(Map.of("contribution", PLEDGE));
        for (int i = 0; i < given.length; i += 2) {
            answers.put(given[i], given[i + 1]);
        }
        try (InputStream in = new ClassPathResource("accounting/" + name).getInputStream()) {
            byte[] content = in.readAllBytes();
            byte[] ofFixture = name.endsWith(".csv")
                    ? new String(content, StandardCharsets.UTF_8)
                            .replace("Gobernación de Altamira", "Alcaldía")
                            .getBytes(StandardCharsets.UTF_8)
                    : content;
            return AccountingFiles.map(new SheetReader().open(name, ofFixture), answers);
        } catch (IOException unreadable) {
            throw new UncheckedIOException(unreadable);
        }
    }

    private static String booked(Mapping mapping) {
        return AccountingFiles.booked(mapping);
    }

    private static List<String> keys(Mapping mapping) {
        return AccountingFiles.openQuestions(mapping).stream()
                .map(Question::key)
                .toList();
    }

    private static List<String> days(Mapping mapping) {
        return AccountingFiles.read(mapping).rows().stream()
                .map(it -> it.values().day().toString())
                .toList();
    }
}
