package org.hito.workflow.task;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiatives;
import org.hito.workflow.task.MyTasks.Named;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.dao.DataAccessException;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * Builds the caption (subject, project and initiative) that lists show below each task's name, because a step has the same
 * name in every project.
 */
@Component
public class TaskCaptions {

    /** @param subject the subject that its process supplies, such as the condition, the firm or the matter being voted on */
    public record TaskCaption(
            @Nullable String subject,
            @Nullable Named project,
            @Nullable Named initiative) {

        /** Joins the parts, most specific first and without repetition. */
        public String said() {
            return joined(subject, name(project), name(initiative));
        }

        /** Returns the caption for a page of the initiative, without the initiative's name. */
        public String textInInitiative() {
            String end = ": " + name(initiative);
            String shortSubject = subject != null && subject.endsWith(end)
                    ? subject.substring(0, subject.length() - end.length())
                    : subject;
            return joined(shortSubject, name(project));
        }

        /** Returns the caption for a page of the project. */
        public String textInProject() {
            return joined(subject);
        }

        private static @Nullable String name(@Nullable Named named) {
            return named == null ? null : named.name();
        }

        private static String joined(@Nullable String... parts) {
            List<String> captions = new ArrayList<>();
            Stream.of(parts)
                    .filter(Objects::nonNull)
                    .filter(part -> captions.stream().noneMatch(before -> before.contains(part)))
                    .forEach(captions::add);
            return String.join(" · ", captions);
        }
    }

    private final TaskNames names;
    private final Initiatives initiatives;
    private final SingletonSupplier<List<ProjectNames>> projects;
    private final SingletonSupplier<List<TaskSubjects>> subjects;
    private final UnavailableTasks unavailable;
    private final TaskQueries queries;

    TaskCaptions(
            TaskNames names,
            Initiatives initiatives,
            ObjectProvider<ProjectNames> projects,
            ObjectProvider<TaskSubjects> subjects,
            UnavailableTasks unavailable,
            TaskQueries queries) {
        this.names = names;
        this.initiatives = initiatives;
        this.projects = SingletonSupplier.of(() -> projects.stream().toList());
        this.subjects = SingletonSupplier.of(() -> subjects.stream().toList());
        this.unavailable = unavailable;
        this.queries = queries;
    }

    /** Returns the captions by task id. */
    public Map<String, TaskCaption> of(List<TaskRow> rows) {
        Map<UUID, String> initiativeNames = initiatives.names(rows.stream()
                .map(TaskRow::initiative)
                .filter(Objects::nonNull)
                .distinct()
                .toList());
        Map<UUID, String> projectNames = projectNames(rows);
        Map<String, String> subjectsByTask = loadSubjects(rows);
        return rows.stream()
                .collect(Collectors.toMap(
                        TaskRow::id,
                        row -> new TaskCaption(
                                subjectsByTask.get(row.id()),
                                named(row.project(), projectNames),
                                named(row.initiative(), initiativeNames))));
    }

    /** Returns the full captions of these open or completed tasks, by id. */
    public Map<String, String> fullCaptions(Collection<String> tasks) {
        return tasks.isEmpty()
                ? Map.of()
                : of(queries.withIds(tasks)).entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, it -> it.getValue().said()));
    }

    /**
     * Returns each task's name followed by its caption, by id.
     *
     * @param titles translates a task's subject into the user's language
     */
    public Map<String, String> named(Collection<String> tasks, UnaryOperator<String> titles) {
        if (tasks.isEmpty()) {
            return Map.of();
        }
        List<TaskRow> rows = queries.withIds(tasks);
        Map<String, TaskCaption> things = of(rows);
        return rows.stream()
                .collect(Collectors.toMap(
                        TaskRow::id,
                        it -> TaskCaption.joined(
                                names.of(it),
                                titles.apply(Objects.requireNonNull(things.get(it.id()))
                                        .said()))));
    }

    /** Returns the captions without the initiative, by task id, as the lists of open tasks show them. */
    public Map<String, String> subjects(Collection<String> tasks) {
        if (tasks.isEmpty()) {
            return Map.of();
        }
        List<TaskRow> rows = queries.withIds(tasks);
        Map<UUID, String> projectNames = projectNames(rows);
        Map<String, String> subjectsByTask = loadSubjects(rows);
        Map<String, String> captions = new HashMap<>();
        rows.forEach(row -> captions.put(
                row.id(),
                TaskCaption.joined(
                        names.step(row).orElse(null),
                        subjectsByTask.get(row.id()),
                        row.project() == null ? null : projectNames.get(row.project()))));
        captions.values().removeIf(String::isEmpty);
        return captions;
    }

    /**
     * Returns the ids of these projects' current and past tasks. Audit entries store only the task's id, but are shown with
     * its project.
     */
    public List<UUID> ofProjects(Collection<UUID> projects) {
        return projects.isEmpty() ? List.of() : queries.idsOfProjects(projects);
    }

    /** Runs no query if no task belongs to a project. */
    private Map<UUID, String> projectNames(List<TaskRow> rows) {
        Set<UUID> ids =
                rows.stream().map(TaskRow::project).filter(Objects::nonNull).collect(Collectors.toSet());
        return ids.isEmpty()
                ? Map.of()
                : projects.obtain().stream()
                        .flatMap(it -> it.names(ids).entrySet().stream())
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    /** Calls a source only if one of the tasks belongs to a process that it covers. */
    private Map<String, String> loadSubjects(List<TaskRow> rows) {
        Map<String, String> all = new HashMap<>();
        subjects.obtain().forEach(teller -> {
            List<TaskRow> its =
                    rows.stream().filter(row -> teller.covers(row.process())).toList();
            if (!its.isEmpty()) {
                all.putAll(subjects(teller, its));
            }
        });
        return all;
    }

    /** A task whose subject cannot be read is listed without one. */
    private Map<String, String> subjects(TaskSubjects source, List<TaskRow> rows) {
        try {
            return source.ofTasks(rows);
        } catch (DataAccessException databaseFailure) {
            throw databaseFailure;
        } catch (RuntimeException defect) {
            Map<String, String> readable = new HashMap<>();
            if (rows.size() == 1) {
                unavailable.failed(rows.get(0), defect);
            } else {
                rows.forEach(it -> readable.putAll(subjects(source, List.of(it))));
            }
            return readable;
        }
    }

    private static @Nullable Named named(@Nullable UUID id, Map<UUID, String> names) {
        String name = id == null ? null : names.get(id);
        return id == null || name == null ? null : new Named(id, name);
    }
}
