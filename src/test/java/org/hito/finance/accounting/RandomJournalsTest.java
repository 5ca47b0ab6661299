package org.hito.finance.accounting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.hito.finance.accounting.AccountingFiles.BANK;
import static org.hito.finance.accounting.AccountingFiles.booked;
import static org.hito.finance.accounting.AccountingFiles.map;
import static org.hito.finance.accounting.AccountingFiles.openQuestions;
import static org.hito.finance.accounting.AccountingFiles.read;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Mapping;
import org.hito.spreadsheet.mapping.Question;
import org.hito.testing.Depth;
import org.junit.jupiter.api.Test;

/** Generates journals of known content in random layouts. Each must give its true totals, once its questions are answered truthfully. */
class RandomJournalsTest {

    @Test
    void aJournalGivesItsTrueTotalsOrAQuestion() {
        for (int seed = 0; seed < Depth.of(200, 3_000); seed++) {
            Journal journal = new Journal(new Random(seed * 7919L));
            String label = "seed " + seed + "\n" + journal.text();
            Mapping mapping = map(journal.text(), BANK);
            List<Question> open = openQuestions(mapping);
            if (journal.isClean()) {
                assertThat(open).as(label).isEmpty();
            }
            for (int round = 0; round < 5 && !open.isEmpty(); round++) {
                mapping = mapping.with(
                        new Answers(open.stream().collect(Collectors.toMap(Question::key, journal::answer))));
                open = openQuestions(mapping);
            }

            assertThat(open).as(label).isEmpty();
            assertThat(booked(mapping)).as(label).isEqualTo(journal.received + "/" + journal.spent);
            assertThat(read(mapping).sheet().checks())
                    .as(label)
                    .filteredOn(it -> !it.agrees())
                    .isEmpty();
        }
    }

    private static final class Journal {

        private static final String OWN_CENTRE = "Cacao";
        private static final String OWN_ACCOUNT = "111005";

        private final Random random;
        private final List<List<String>> rows = new ArrayList<>();
        private final List<Integer> order = new ArrayList<>(List.of(0, 1, 2, 3, 4, 5));
        private final Set<String> totalRows = new HashSet<>();
        private final boolean bothLegs;
        private final boolean otherCentres;
        private final boolean signed;
        private final boolean flagsVoid;
        private final boolean groupsDigits;
        private final String subtotal;
        private long received;
        private long spent;

        Journal(Random random) {
            this.random = random;
            bothLegs = random.nextBoolean();
            otherCentres = random.nextBoolean();
            signed = random.nextBoolean();
            flagsVoid = random.nextBoolean();
            groupsDigits = random.nextBoolean();
            subtotal = pick("", "Total egresos", "Subtotal", "Acumulado", "Cierre de semana");
            Collections.shuffle(order, random);
            rows.add(List.of(
                    pick("Fecha", "Fecha contable"),
                    pick("Cuenta", "Código contable"),
                    pick("Centro de costo", "CeCo"),
                    pick("Detalle", "Nota"),
                    flagsVoid ? "Anulado" : "Estado",
                    signed ? "Valor" : "Débito;Crédito"));
            for (int week = random.nextInt(3); week < 3; week++) {
                addWeek("%d/03/2026".formatted(13 + 7 * week));
            }
        }

        /** The first two payments are the initiative's expenses, so that a subtotal has at least two rows. */
        private void addWeek(String day) {
            long credits = 0;
            for (int i = 0, count = 2 + random.nextInt(5); i < count; i++) {
                long amount = (1_000_000L + random.nextInt(90_000_000)) * (i > 1 && random.nextBoolean() ? 1 : -1);
                boolean isVoid = i > 1 && random.nextInt(5) == 0;
                String centre = i > 1 && otherCentres ? pick(OWN_CENTRE, "Turismo", "Registros") : OWN_CENTRE;
                String concept = "Operación " + rows.size();
                add(day, OWN_ACCOUNT, centre, concept, isVoid, amount);
                if (bothLegs) {
                    add(day, amount > 0 ? "429505" : pick("511035", "233525"), centre, concept, isVoid, -amount);
                }
                credits += !isVoid && (bothLegs || amount < 0) ? Math.abs(amount) : 0;
                if (!isVoid && centre.equals(OWN_CENTRE)) {
                    received += Math.max(0, amount);
                    spent += Math.max(0, -amount);
                }
            }
            if (!subtotal.isEmpty()) {
                add(pick(day, ""), OWN_ACCOUNT, OWN_CENTRE, subtotal, false, -credits);
                totalRows.add("row." + rows.size());
            }
        }

        private void add(String day, String account, String centre, String concept, boolean isVoid, long amount) {
            String digits = String.format(Locale.GERMANY, groupsDigits ? "%,d" : "%d", Math.abs(amount));
            String negative = signed ? pick("-" + digits, digits + "-", "(" + digits + ")") : "0;" + digits;
            String status = flagsVoid ? (isVoid ? "Sí" : "No") : (isVoid ? "Anulado" : "Aprobado");
            rows.add(List.of(
                    day, account, centre, concept, status, amount < 0 ? negative : digits + (signed ? "" : ";0")));
        }

        boolean isClean() {
            return !bothLegs && !otherCentres && subtotal.isEmpty();
        }

        String answer(Question question) {
            return question.key().startsWith("rows.")
                    ? OWN_ACCOUNT + Question.SEPARATOR + OWN_CENTRE
                    : totalRows.contains(question.key()) ? "LEAVE_OUT" : "ENTRY";
        }

        String text() {
            return rows.stream()
                    .map(row -> order.stream().map(row::get).collect(Collectors.joining(";")))
                    .collect(Collectors.joining("\n"));
        }

        private String pick(String... options) {
            return options[random.nextInt(options.length)];
        }
    }
}
