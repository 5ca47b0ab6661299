package org.hito.results.base;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.hito.platform.colombia.ActivityCodes;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.colombia.TaxIdColumn;
import org.hito.platform.colombia.TaxIdColumn.CheckDigit;
import org.hito.platform.problem.BadInput;
import org.hito.spreadsheet.mapping.Answers;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Question;
import org.jspecify.annotations.Nullable;

/**
 * Interprets the columns and statuses of an uploaded mercantile register extract, using the user's answers to questions
 * about it.
 */
final class ExtractInterpreter {

    private static final String CHECK_DIGIT = "checkDigit";
    private static final int THIRD_REVISION = 3;

    private final ExtractFile file;
    private final ExtractColumns columns;
    private final ExtractStatuses statuses;
    private final @Nullable CheckDigit checkDigit;

    ExtractInterpreter(ExtractFile file, Answers answers) {
        answers.values().keySet().stream().filter(it -> !isKey(it)).findFirst().ifPresent(it -> {
            throw new BadInput("problem.extract-answer", it);
        });
        this.file = file;
        this.columns = new ExtractColumns(file, answers);
        this.statuses = new ExtractStatuses(columns.find(ExtractColumn.STATUS).orElseThrow(), answers);
        this.checkDigit = answers.get(CHECK_DIGIT, CheckDigit.class);
    }

    static boolean isKey(String key) {
        return key.equals(CHECK_DIGIT)
                || key.startsWith(ExtractStatuses.KEY)
                || Stream.of(ExtractColumn.values()).anyMatch(it -> key.equals(ExtractColumns.KEY + it.field()));
    }

    /** The open and the answered ones. The choice of a column can raise further questions about its cells. */
    List<Question> questions() {
        List<Question> questions = new ArrayList<>(columns.questions());
        ExtractColumnCandidate nit = columns.taxIds().get(0);
        if (nit.taxIds().checkDigit() == CheckDigit.UNCERTAIN) {
            questions.add(checkDigitQuestion(nit));
        }
        questions.addAll(statuses.questions());
        return questions;
    }

    private Question checkDigitQuestion(ExtractColumnCandidate nit) {
        String example = nit.taxIds().example();
        return new Question(
                        CHECK_DIGIT,
                        Message.of("base.question.check-digit", nit.name(), example),
                        Stream.of(CheckDigit.INCLUDED, CheckDigit.ABSENT)
                                .map(it -> new Question.Option(
                                        it.name(),
                                        Message.of(
                                                "base.question.check-digit." + it.name(),
                                                TaxIdColumn.read(example, it == CheckDigit.INCLUDED)
                                                        .orElseThrow()
                                                        .written())))
                                .toList(),
                        checkDigit == null ? null : checkDigit.name())
                .inColumns(List.of(nit.index()));
    }

    /** @param stated by the user; it must not contradict the heading of the codes */
    int revision(@Nullable Integer stated) {
        ExtractColumnCandidate codes = columns.find(ExtractColumn.ACTIVITY).orElseThrow();
        Integer named = codes.revision();
        if (named == null) {
            return Objects.requireNonNullElse(stated, codes.isThirdRevision() ? THIRD_REVISION : ClusterScope.REVISION);
        }
        if (stated != null && !stated.equals(named)) {
            throw new BadInput("problem.extract-other-revision", codes.name(), stated);
        }
        return named;
    }

    @Nullable
    String declaredActive() {
        return statuses.declaredActive();
    }

    /** A code of Rev. 3 in a file of another revision counts as missing. */
    FirmCounter.Count count(ClusterScope scope, Set<Long> participants, LocalDate asOf, int revision) {
        if (!scope.chamberWords().isEmpty()
                && columns.find(ExtractColumn.CHAMBER).isEmpty()) {
            throw new BadInput("problem.extract-no-chamber-column", scope.chambers());
        }

        FirmCounter counter = new FirmCounter(scope, participants, asOf);
        file.forEachRow(cells -> {
            Long nit = nit(cells);
            String status = value(ExtractColumn.STATUS, cells).orElse("");
            if (nit != null) {
                statuses.requireKnown(status);
            }
            counter.accept(new RegisterRow(
                    nit,
                    statuses.of(status),
                    columns.find(ExtractColumn.ACTIVITY)
                            .map(cells)
                            .filter(it -> revision == THIRD_REVISION || !ActivityCodes.isThirdRevision(it))
                            .flatMap(ExtractColumn.ACTIVITY::value)
                            .orElse(null),
                    value(ExtractColumn.CHAMBER, cells).orElse(""),
                    value(ExtractColumn.RENEWED, cells).map(Integer::valueOf).orElse(null)));
        });
        return counter.result();
    }

    private Optional<String> value(ExtractColumn field, Function<ExtractColumnCandidate, String> cells) {
        return columns.find(field).map(cells).flatMap(field::value);
    }

    private @Nullable Long nit(Function<ExtractColumnCandidate, String> cells) {
        for (ExtractColumnCandidate column : columns.taxIds()) {
            CheckDigit verdict =
                    checkDigit != null && column.equals(columns.taxIds().get(0))
                            ? checkDigit
                            : column.taxIds().checkDigit();
            String cell = cells.apply(column);
            // A number whose last digit does not fit is read whole, even if the others have a check digit.
            Optional<TaxId.Typed> nit = TaxIdColumn.read(cell, verdict == CheckDigit.INCLUDED)
                    .filter(TaxId.Typed::hasValidCheckDigit)
                    .or(() -> TaxId.read(cell));
            if (nit.isPresent()) {
                return FirmCounter.number(nit.get().taxId());
            }
        }
        return null;
    }
}
