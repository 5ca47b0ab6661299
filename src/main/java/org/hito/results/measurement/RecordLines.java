package org.hito.results.measurement;

import java.time.Clock;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.AuditStream;
import org.hito.audit.Trail;
import org.hito.audit.TrailEntry;
import org.hito.form.FieldError;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentActor;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.hito.workflow.task.FormSubmission;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;
import org.springframework.transaction.annotation.Transactional;

/**
 * Records measurements of many indicators, and of many firms, as a spreadsheet has them. It is looked at first; then all come in, or
 * those that are right while the others stay to be mended.
 */
@Component
public class RecordLines {

    private static final String ACT = "record-lines";
    private static final String LINES = "lines";
    private static final int MOST = 2_000;

    private final Indicators indicators;
    private final LinesOfText lines;
    private final JudgeLines judge;
    private final RecordMeasurement record;
    private final FirmValues firms;
    private final TeamAccess access;
    private final FormSubmission submission;
    private final CurrentActor currentActor;
    private final Trail trail;
    private final Clock clock;

    RecordLines(
            Indicators indicators,
            LinesOfText lines,
            JudgeLines judge,
            RecordMeasurement record,
            FirmValues firms,
            TeamAccess access,
            FormSubmission submission,
            CurrentActor currentActor,
            Trail trail,
            Clock clock) {
        this.indicators = indicators;
        this.lines = lines;
        this.judge = judge;
        this.record = record;
        this.firms = firms;
        this.access = access;
        this.submission = submission;
        this.currentActor = currentActor;
        this.trail = trail;
        this.clock = clock;
    }

    /**
     * What a file holds.
     *
     * @param text the same as it would have been copied
     * @param sheets of the workbook that were not read
     */
    public record Brought(String text, List<String> sheets) {}

    /** @param left lines that were not right, below their headings; empty once all are recorded */
    public record Taken(int recorded, String left) {}

    /** Reads a file for whoever may record what is in it; nothing is recorded. */
    public Brought bring(UUID initiative, String name, byte[] content) {
        access.mustRecord(initiative);
        LinesOfText.Brought it = lines.file(name, content, names(initiative));
        return new Brought(it.text(), it.sheets());
    }

    /** What would be recorded, and what is wrong; changes nothing. */
    public List<ReadLine> look(UUID initiative, @Nullable String text) {
        access.mustRecord(initiative);
        return read(initiative, text);
    }

    /**
     * All of them, or none.
     *
     * @param others keys that were sent beside the text
     * @return how many were recorded
     */
    @Transactional
    public int execute(UUID initiative, @Nullable String text, @Nullable Map<String, ?> others) {
        access.mustRecord(initiative);
        submission.act(ACT, others).refuseIfInvalid();
        List<ReadLine> read = read(initiative, text);
        submission.refuse(ACT, errors(read));
        keep(initiative, read);
        return read.size();
    }

    /** Those of lines in which nothing is wrong. */
    @Transactional
    public Taken right(UUID initiative, @Nullable String text, @Nullable Map<String, ?> others) {
        access.mustRecord(initiative);
        submission.act(ACT, others).refuseIfInvalid();
        List<ReadLine> read = read(initiative, text);
        Set<Integer> wrong =
                read.stream().filter(it -> !it.right()).map(ReadLine::number).collect(Collectors.toSet());
        List<ReadLine> right =
                read.stream().filter(it -> !wrong.contains(it.number())).toList();
        keep(initiative, right);
        return new Taken(
                right.size(),
                wrong.isEmpty() ? "" : lines.only(Objects.requireNonNullElse(text, ""), names(initiative), wrong));
    }

    /** What is wrong, by the number of its line and the name of its column. */
    public static List<FieldError> errors(List<ReadLine> read) {
        return read.stream()
                .flatMap(line -> line.errors().stream()
                        .map(it -> new FieldError(
                                "%s[%d].%s".formatted(LINES, line.number() - 1, it.field()), it.code(), it.args())))
                .distinct()
                .toList();
    }

    private List<ReadLine> read(UUID initiative, @Nullable String text) {
        List<Indicator> known = indicators.of(initiative);
        List<PastedLine> pasted = lines.read(text == null ? "" : text, names(known));
        if (pasted.isEmpty()) {
            submission.refuse(ACT, List.of(FieldError.of(LINES, "required")));
        }
        if (pasted.size() > MOST) {
            submission.refuse(
                    ACT,
                    List.of(new FieldError(
                            LINES, "max", Map.of("kind", "list", "limit", MOST, "actual", pasted.size()))));
        }
        return judge.judge(pasted, known);
    }

    private List<String> names(UUID initiative) {
        return names(indicators.of(initiative));
    }

    private static List<String> names(List<Indicator> known) {
        return known.stream()
                .flatMap(it -> Stream.of(it.name(), JudgeLines.whole(it)))
                .toList();
    }

    /** Two people who bring the same indicators in another order wait for each other instead of stopping one another. */
    private void keep(UUID initiative, List<ReadLine> right) {
        Map<UUID, Set<UUID>> told = new TreeMap<>();
        right.stream().sorted(Comparator.comparing(it -> indicator(it).id())).forEach(it -> {
            RecordMeasurementForm form = Objects.requireNonNull(it.form());
            if (it.firm() == null) {
                record.listed(indicator(it).id(), form);
            } else {
                firms.add(new FirmValue(
                        UUID.randomUUID(),
                        indicator(it).id(),
                        it.firm().id(),
                        form.value(),
                        form.day(),
                        form.source().strip(),
                        currentActor.person(),
                        clock.instant()));
                told.computeIfAbsent(indicator(it).id(), id -> new HashSet<>())
                        .add(it.firm().id());
            }
        });
        told.forEach((indicator, measured) ->
                trail.record(TrailEntry.of(AuditStream.initiative(initiative), "results.firms-measured")
                        .with("id", indicator.toString())
                        .with("indicator", indicators.seen(indicator).name())
                        .with("count", measured.size())));
    }

    private static Indicator indicator(ReadLine line) {
        return Objects.requireNonNull(line.indicator());
    }
}
