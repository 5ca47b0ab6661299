package org.hito.results.measurement;

import com.fasterxml.jackson.annotation.JsonAnySetter;
import io.swagger.v3.oas.annotations.media.Schema;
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
import org.hito.command.CommandRoute;
import org.hito.command.ExtraKeys;
import org.hito.command.InputCheck;
import org.hito.command.InputChecks;
import org.hito.command.InputCommand;
import org.hito.form.FieldError;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamAccess;
import org.hito.platform.CurrentActor;
import org.hito.platform.Permission;
import org.hito.results.indicator.Indicator;
import org.hito.results.indicator.Indicators;
import org.jspecify.annotations.Nullable;

/** Records measurements of many indicators and firms from the lines of a spreadsheet: all of them, or none if one is invalid. It also reads files and previews lines. */
@CommandRoute(
        name = RecordLines.NAME,
        summary = "Record lines of measurements: all of them, or none",
        page = "/initiatives/{id}/results/lines",
        api = "POST /api/initiatives/{id}/measurements",
        operation = "indicator_lines",
        customPage = true)
public class RecordLines implements InputCommand<Initiative, RecordLines.SentLines, RecordLines.Recorded> {

    static final String NAME = "record-lines";
    private static final String LINES = "lines";
    private static final int MOST = 2_000;

    private final Indicators indicators;
    private final LinesOfText lines;
    private final JudgeLines judge;
    private final RecordMeasurement record;
    private final FirmValues firms;
    private final TeamAccess access;
    private final CurrentActor currentActor;
    private final Trail trail;
    private final Clock clock;
    private final InputChecks checks;

    RecordLines(
            Indicators indicators,
            LinesOfText lines,
            JudgeLines judge,
            RecordMeasurement record,
            FirmValues firms,
            TeamAccess access,
            CurrentActor currentActor,
            Trail trail,
            Clock clock,
            InputChecks checks) {
        this.indicators = indicators;
        this.lines = lines;
        this.judge = judge;
        this.record = record;
        this.firms = firms;
        this.access = access;
        this.currentActor = currentActor;
        this.trail = trail;
        this.clock = clock;
        this.checks = checks;
    }

    /**
     * What a file holds.
     *
     * @param text the same as it would have been copied
     * @param sheets of the workbook that were not read
     */
    public record Brought(String text, List<String> sheets) {}

    /**
     * @param text a line for each value: indicator, day, value and source, separated by tabs or semicolons
     * @param others unknown keys
     */
    public record SentLines(
            @Nullable String text, @JsonAnySetter @Schema(hidden = true) @Nullable Map<String, @Nullable Object> others)
            implements ExtraKeys {}

    public record Recorded(int recorded) {}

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

    @Override
    public Permission permission(Initiative initiative) {
        return access.permission(initiative);
    }

    @Override
    public Recorded execute(Initiative initiative, SentLines input, InputCheck check) {
        check.validate();
        List<ReadLine> read = read(initiative.id(), input.text());
        checks.reject(NAME, errors(read));
        keep(initiative.id(), read);
        return new Recorded(read.size());
    }

    /** Records the lines without errors, and returns the others. */
    RecordValidLines.TakenIn recordValid(UUID initiative, @Nullable String text) {
        List<ReadLine> read = read(initiative, text);
        Set<Integer> wrong =
                read.stream().filter(it -> !it.right()).map(ReadLine::number).collect(Collectors.toSet());
        List<ReadLine> right =
                read.stream().filter(it -> !wrong.contains(it.number())).toList();
        keep(initiative, right);
        return new RecordValidLines.TakenIn(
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
            checks.reject(NAME, List.of(FieldError.of(LINES, "required")));
        }
        if (pasted.size() > MOST) {
            checks.reject(
                    NAME,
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
