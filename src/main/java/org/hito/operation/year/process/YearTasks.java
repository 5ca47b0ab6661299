package org.hito.operation.year.process;

import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.TeamRole;
import org.hito.operation.year.OperatingYear;
import org.hito.operation.year.OperatingYearRepository;
import org.hito.operation.year.ReportingPeriod;
import org.hito.operation.year.YearDueDates;
import org.hito.operation.year.YearModel;
import org.hito.workflow.task.TaskRow;
import org.hito.workflow.task.TaskScope;
import org.hito.workflow.task.TaskScopes;
import org.hito.workflow.task.TaskSubjects;
import org.hito.workflow.task.answer.FormEntries;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Assigns a year's tasks to the initiative's team, and labels them with the year. */
@Component
class YearTasks implements TaskScopes, TaskSubjects {

    private static final String REPORT = "report-quarter";

    private final OperatingYearRepository operatingYearRepository;
    private final YearDueDates yearDueDates;
    private final FormEntries entries;
    private final MessageSource texts;

    YearTasks(
            OperatingYearRepository operatingYearRepository,
            YearDueDates yearDueDates,
            FormEntries entries,
            MessageSource texts) {
        this.operatingYearRepository = operatingYearRepository;
        this.yearDueDates = yearDueDates;
        this.entries = entries;
        this.texts = texts;
    }

    @Override
    public Set<String> processes() {
        return Set.of(YearModel.ID);
    }

    @Override
    public TaskScope scope(String process, String businessKey) {
        OperatingYear operatingYear = operatingYearRepository.get(UUID.fromString(businessKey));
        Map<String, UUID> holders = Arrays.stream(TeamRole.values())
                .collect(Collectors.toMap(TeamRole::modelName, role -> operatingYear.initiative()));
        return new TaskScope(operatingYear.initiative(), null, yearDueDates.due(operatingYear), holders);
    }

    @Override
    public List<Instant> approvals(String businessKey) {
        return Stream.ofNullable(operatingYearRepository
                        .get(UUID.fromString(businessKey))
                        .approvedAt())
                .toList();
    }

    @Override
    public Map<String, String> subjects(Collection<String> businessKeys) {
        return TaskSubjects.byKey(
                businessKeys,
                ids -> operatingYearRepository.all(ids).stream()
                        .collect(Collectors.toMap(OperatingYear::id, it -> String.valueOf(it.number()))));
    }

    /** Labels a quarterly report task with its own quarter, even after later reports. */
    @Override
    public Map<String, String> ofTasks(Collection<TaskRow> tasks) {
        Map<String, String> subjects = new HashMap<>(TaskSubjects.super.ofTasks(tasks));
        List<TaskRow> reports =
                tasks.stream().filter(it -> it.form().equals(REPORT)).toList();
        if (!reports.isEmpty()) {
            Map<UUID, OperatingYear> known =
                    operatingYearRepository
                            .all(reports.stream()
                                    .map(YearTasks::year)
                                    .distinct()
                                    .toList())
                            .stream()
                            .collect(Collectors.toMap(OperatingYear::id, it -> it));
            Map<String, Integer> before = reported(reports);
            reports.forEach(it -> subjects.put(
                    it.id(), periodLabel(Objects.requireNonNull(known.get(year(it))), before.get(it.id()))));
        }
        return subjects;
    }

    /** For each completed report, the number of reports before it. An open report is the next one and is omitted. */
    private Map<String, Integer> reported(List<TaskRow> reports) {
        Map<String, Integer> before = new HashMap<>();
        reports.stream()
                .filter(it -> it.state() == TaskRow.State.DONE)
                .map(TaskRow::businessKey)
                .distinct()
                .forEach(key -> {
                    List<String> done = entries.tasks(key, REPORT);
                    done.forEach(it -> before.put(it, done.indexOf(it)));
                });
        return before;
    }

    private static UUID year(TaskRow task) {
        return UUID.fromString(task.businessKey());
    }

    private String periodLabel(OperatingYear operatingYear, @Nullable Integer before) {
        Locale language = LocaleContextHolder.getLocale();
        ReportingPeriod period = before == null ? operatingYear.nextPeriod() : operatingYear.period(before);
        return texts.getMessage(
                "operation.period.of",
                new Object[] {texts.getMessage(period.textKey(), null, language), String.valueOf(operatingYear.number())
                },
                language);
    }
}
