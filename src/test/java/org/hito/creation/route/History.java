package org.hito.creation.route;

import static org.hito.creation.route.Workspace.COLLEAGUE;
import static org.hito.creation.route.Workspace.DIRECTOR;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.hito.browser.ListPage;
import org.hito.council.rule.Vote;
import org.hito.initiative.Phase;
import org.hito.workflow.task.MyTasks.TaskView;

/** Takes an initiative to its first annual plan by a seeded route of drafts, corrections, withdrawals and returns. */
final class History {

    private static final String SUBMISSION = "submit-milestone";
    private static final int MOST_TURNS = 150;

    final List<MeantList> lists = new ArrayList<>();

    private final Workspace workspace;
    private final Chance chance;
    private final Story story;
    private final Edits edits;
    private final Set<Phase> returned = EnumSet.noneOf(Phase.class);
    private final Set<MeantList> leftBehind = new HashSet<>();
    private String lastDetours = "";

    History(Workspace workspace, List<StepList> storyline, Chance chance, Story story) {
        this.workspace = workspace;
        this.chance = chance;
        this.story = story;
        storyline.forEach(step -> lists.add(new MeantList(
                step,
                step.sources().stream()
                        .map(it -> lists.get(storyline.indexOf(it)))
                        .toList())));
        edits = new Edits(lists, chance);
    }

    void play() {
        for (int turn = 0; turn < MOST_TURNS; turn++) {
            List<TaskView> tasks = workspace.openTasks();
            if (Workspace.find(tasks, Workspace.FIRST_PLAN).isPresent()) {
                return;
            }
            Phase phase = workspace.phase();
            if (tasks.isEmpty()) {
                vote(phase);
            } else if (!detours(phase, tasks)) {
                work(phase, chance.among(tasks));
            }
        }
        throw new AssertionError("The initiative does not reach its first annual plan");
    }

    private void work(Phase phase, TaskView task) {
        Optional<MeantList> list =
                lists(it -> it.step.form().equals(task.form())).stream().findFirst();
        if (list.isPresent()) {
            complete(task, list.get());
        } else if (task.form().equals("answer-remarks")) {
            reopen(phase, task);
        } else if (!task.form().equals(SUBMISSION) || !takeDifferences(phase)) {
            workspace.pass(task);
        }
    }

    /**
     * Before a step of the storyline or a submission, somebody may work in a list, and then in its source. Returns whether
     * the open tasks must be read again.
     */
    private boolean detours(Phase phase, List<TaskView> tasks) {
        String place = phase + tasks.get(0).form() + returned;
        boolean atList =
                !lists(it -> Workspace.find(tasks, it.step.form()).isPresent()).isEmpty();
        if (place.equals(lastDetours)
                || !(atList || Workspace.find(tasks, SUBMISSION).isPresent())) {
            return false;
        }
        lastDetours = place;
        List<MeantList> here = lists(it -> it.step.phase() == phase);
        List<MeantList> carrying =
                here.stream().filter(it -> !it.sourceRows().isEmpty()).toList();
        if (!here.isEmpty() && chance.percent(carrying.isEmpty() ? 30 : 75)) {
            MeantList list = carrying.isEmpty() ? chance.among(here) : carrying.get(last(carrying));
            revisit(list, tasks);
            lists(it -> here.contains(it) && list.step.sources().contains(it.step)).stream()
                    .findFirst()
                    .ifPresent(it -> revisit(it, tasks));
        }
        withdraw(phase);
        return true;
    }

    /** An index that is more often the last one, because the end of a chain has the most sources. */
    private int last(List<MeantList> chain) {
        return chance.percent(50) ? chain.size() - 1 : chance.between(0, chain.size() - 1);
    }

    private void revisit(MeantList list, List<TaskView> tasks) {
        if (list.done) {
            correct(list, chance.between(1, 3));
        } else {
            draft(list, Workspace.find(tasks, list.step.form()), Event.DRAFTED_AHEAD);
        }
    }

    private void vote(Phase phase) {
        boolean drafted = false;
        for (MeantList next : lists(it -> it.step.phase().previous().equals(Optional.of(phase)))) {
            if (chance.percent(returned.contains(phase) || next.sourceRows().isEmpty() ? 20 : 85)) {
                draft(next, Optional.empty(), Event.DRAFTED_DURING_VOTE);
                drafted = true;
            }
        }
        boolean returns = !lists(it -> it.step.phase() == phase).isEmpty()
                && !returned.contains(phase)
                && chance.percent(drafted ? 90 : 55);
        withdraw(returns ? phase : phase.next().orElse(phase));
        story.tell("The council %s milestone %d", returns ? "returns" : "approves", phase.number());
        workspace.vote(returns ? Vote.RETURN : Vote.APPROVE);
        if (returns) {
            returned.add(phase);
            story.events.add(Event.RETURNED);
        }
    }

    private void reopen(Phase phase, TaskView remarks) {
        List<MeantList> here = lists(it -> it.step.phase() == phase);
        MeantList certain = chance.among(here);
        List<MeantList> reopened =
                here.stream().filter(it -> it == certain || chance.percent(50)).toList();
        List<String> forms = reopened.stream().map(it -> it.step.form()).toList();
        story.tell("%s reopens %s", DIRECTOR, forms);
        workspace.reopen(remarks, forms);
        reopened.forEach(it -> it.done = false);
    }

    private void draft(MeantList list, Optional<TaskView> task, Event event) {
        String person = event == Event.DRAFTED_DURING_VOTE || chance.percent(60) ? COLLEAGUE : DIRECTOR;
        story.tell("%s drafts %s%s", person, list.step.form(), task.isPresent() ? " in its task" : " ahead");
        if (task.isEmpty()) {
            story.events.add(event);
        }
        Visit visit = visit(
                task.map(it -> workspace.taskPage(person, it, list.step))
                        .orElseGet(() -> workspace.draftPage(person, list.step)),
                list,
                person);
        if (list.rows.isEmpty() && !list.newRows().isEmpty()) {
            visit.grow(Math.min(2, list.newRows().size()));
        }
        edits.make(chance.between(1, 2), visit, list);
        visit.saveDraft();
    }

    private void complete(TaskView task, MeantList list) {
        boolean rework = !list.answers.isEmpty();
        story.tell("%s %s %s", DIRECTOR, rework ? "reworks" : "completes", list.step.form());
        Visit visit = visit(workspace.taskPage(DIRECTOR, task, list.step), list, DIRECTOR);
        if (rework) {
            story.events.add(Event.REWORKED);
            edits.make(chance.between(2, 4), visit, list);
        } else if (list.step.sources().isEmpty()) {
            visit.grow(3);
        } else {
            visit.grow(list.step.takesAll() ? 1 : 2);
            edits.make(chance.between(0, 1), visit, list);
        }
        visit.complete();
    }

    private void correct(MeantList list, int changes) {
        story.tell(Event.CORRECTED, "%s corrects %s", DIRECTOR, list.step.form());
        ListPage page = workspace.correctionPage(list.step);
        if (list.isBehind()) {
            story.tell(Event.TOOK_DIFFERENCES, "  takes the differences of its source");
        }
        Visit visit = visit(page, list, DIRECTOR);
        edits.make(changes, visit, list);
        if (changes > 0 && !list.differsFromAnswers()) {
            visit.add();
        }
        visit.complete();
    }

    /**
     * Corrects the first completed step that is behind its source, and returns whether there was one. She sometimes leaves
     * a step as it is, but never with an organisation's old name, which the twin could not write.
     */
    private boolean takeDifferences(Phase phase) {
        for (MeantList list : lists(it -> it.step.phase() == phase && !leftBehind.contains(it) && it.isBehind())) {
            if (list.step.namesOrganisations() || chance.percent(70)) {
                correct(list, 0);
                return true;
            }
            story.tell(Event.LEFT_DIFFERENCES, "%s leaves %s as it is", DIRECTOR, list.step.form());
            leftBehind.add(list);
        }
        return false;
    }

    /** Sometimes withdraws a pledge of phase I that the resources of phase III have not replaced yet. */
    private void withdraw(Phase phase) {
        for (MeantList cash : lists(it -> it.step == Storylines.CASH && it.answers.isEmpty())) {
            MeantList commitments = lists.get(lists.indexOf(cash) - 1);
            List<Row> pledges =
                    commitments.answers.stream().filter(Row::isPledge).toList();
            if (commitments.done
                    && !commitments.isBehind()
                    && !pledges.isEmpty()
                    && chance.percent(cash.rows.isEmpty() ? 8 : 70)) {
                Row pledge = chance.among(pledges);
                story.tell(Event.PLEDGE_WITHDRAWN, "%s withdraws the pledge of «%s»", DIRECTOR, pledge.get("actor"));
                workspace.withdrawPledge(pledge.get("description"));
                pledge.withdrawnIn = phase;
                commitments.rows.get(commitments.answers.indexOf(pledge)).withdrawnIn = phase;
            }
        }
    }

    private Visit visit(ListPage page, MeantList list, String person) {
        new SourceReview(page, list, chance, story).run();
        return new Visit(page, list, person, chance, story);
    }

    private List<MeantList> lists(Predicate<MeantList> wanted) {
        return lists.stream().filter(wanted).toList();
    }
}
