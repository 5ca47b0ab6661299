package org.hito.creation.route;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.hito.browser.ListPage;
import org.hito.council.rule.Vote;
import org.hito.initiative.Phase;
import org.hito.workflow.task.MyTasks.TaskView;

/** Writes what the people of a history finally meant into another initiative: once, and in order. */
final class Twin {

    private static final int MOST_TURNS = 80;

    private final Workspace workspace;
    private final List<MeantList> lists;
    private final String surname;
    private final List<Row> pledged = new ArrayList<>();

    /** @param surname that of the history's organisations */
    Twin(Workspace workspace, List<MeantList> lists, String surname) {
        this.workspace = workspace;
        this.lists = lists;
        this.surname = surname;
    }

    void write() {
        for (int turn = 0; turn < MOST_TURNS; turn++) {
            withdrawPledges();
            List<TaskView> tasks = workspace.openTasks();
            if (Workspace.find(tasks, Workspace.FIRST_PLAN).isPresent()) {
                return;
            }
            if (tasks.isEmpty()) {
                workspace.vote(Vote.APPROVE);
            } else {
                TaskView task = tasks.get(0);
                lists.stream()
                        .filter(it -> it.step.form().equals(task.form()))
                        .findFirst()
                        .ifPresentOrElse(it -> complete(task, it), () -> workspace.pass(task));
            }
        }
        throw new AssertionError("The twin does not reach its first annual plan");
    }

    /** Each goes at the start of the phase in which it was withdrawn, or as soon as it is made. */
    private void withdrawPledges() {
        if (!pledged.isEmpty()) {
            Phase phase = workspace.phase();
            List<Row> due =
                    pledged.stream().filter(it -> it.withdrawnIn == phase).toList();
            due.forEach(it -> workspace.withdrawPledge(it.get("description")));
            pledged.removeAll(due);
        }
    }

    private void complete(TaskView task, MeantList list) {
        ListPage page = workspace.taskPage(Workspace.DIRECTOR, task, list.step);
        Map<Integer, Row> offered = list.offered();
        List<String> names = list.answers.stream()
                .map(it -> own(list.name(offered.getOrDefault(it.id, it))))
                .toList();
        page.names().stream().filter(it -> !names.contains(it)).forEach(page::remove);
        List<String> ticked = offered.values().stream()
                .map(it -> own(list.name(it)))
                .filter(it -> names.contains(it) && !page.names().contains(it))
                .toList();
        if (!ticked.isEmpty()) {
            page.take(ticked);
        }
        names.stream().filter(it -> !page.names().contains(it)).toList().forEach(page::add);
        page.arrange(names);

        Map<String, Map<String, String>> cells = new LinkedHashMap<>();
        Map<String, Map<String, String>> newNames = new LinkedHashMap<>();
        for (Row row : list.answers) {
            String name = names.get(list.answers.indexOf(row));
            cells.put(name, new LinkedHashMap<>());
            list.step.columns().stream().skip(1).forEach(it -> cells.get(name).put(it.key(), row.get(it.key())));
            newNames.put(name, Map.of(list.step.name().key(), own(list.name(row))));
        }
        page.type(cells);
        page.type(newNames);
        page.complete();
        list.answers.stream().filter(it -> it.withdrawnIn != null).forEach(pledged::add);
    }

    private String own(String name) {
        return name.replace(surname, workspace.surname);
    }
}
