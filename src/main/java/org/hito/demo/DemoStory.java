package org.hito.demo;

import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.hito.council.round.BallotContent;
import org.hito.council.round.Condition;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.council.session.AttendanceMode;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * The script of the demo community, read from {@code demo/community.json}.
 *
 * @param body the promoter council
 * @param initiatives the lifecycle of each initiative
 * @param session the promoter council's session on the milestones of several initiatives
 * @param stock the records entered outside tasks; those of one day in list order
 * @param results the measurements of the longest-operating initiative
 * @param groups the working groups that carry some of the projects
 * @param projects the course of each project, gate by gate
 * @param telling the publication that one initiative makes at the end
 */
record DemoStory(
        Council body,
        List<InitiativeStory> initiatives,
        SessionStory session,
        List<OperationStep> stock,
        List<ResultStep> results,
        List<WorkingGroupStory> groups,
        List<ProjectStory> projects,
        PublicationStory telling,
        Advice advice) {

    /**
     * Two sessions of an advisory council: one that was held, and the next one.
     *
     * @param council the name of the council
     * @param absent usernames of the advisers who did not attend
     * @param points the minutes of each point, as answers to the form {@code word-point}
     */
    record Advice(
            String council,
            String place,
            String notice,
            LocalDate held,
            LocalDate next,
            List<String> absent,
            List<ObjectNode> points,
            String statement) {}

    /**
     * An initiative's public page.
     *
     * @param initiative the initiative's name
     * @param data the answers to the form that prepares it, without the metrics
     * @param before the communications that preceded the publication
     */
    record PublicationStory(
            String initiative,
            LocalDate day,
            String by,
            String approvedBy,
            ObjectNode data,
            List<CommunicationStory> before) {}

    /** @param data the answers to the form that records the communication, without the date */
    record CommunicationStory(LocalDate day, String by, ObjectNode data) {}

    /**
     * A working group and its members.
     *
     * @param initiative the initiative's name
     * @param members usernames
     */
    record WorkingGroupStory(
            String initiative, LocalDate day, String by, String theme, String purpose, List<String> members) {}

    /**
     * A project.
     *
     * @param initiative the initiative's name
     * @param day the date of the proposal
     * @param every the days between two steps
     * @param proposal the answers to the proposal form; a working group is given by its theme
     * @param gates the gate decisions; the story ends before the next gate
     * @param votes the council's ballots, if the council decides
     * @param data the form answers that differ from the defaults
     * @param unshared true if the team keeps its summary from the council
     */
    record ProjectStory(
            String initiative,
            LocalDate day,
            int every,
            String by,
            Map<String, String> words,
            ObjectNode proposal,
            List<GateChoice> gates,
            @Nullable List<StoryBallot> votes,
            @Nullable Map<String, ObjectNode> data,
            @Nullable Boolean unshared) {}

    /** @param until the end date of a hold, otherwise null */
    record GateChoice(
            String decision, String grounds, @Nullable LocalDate until) {}

    /**
     * A record entered outside a task.
     *
     * @param initiative the initiative's name
     * @param what {@code contribution}, {@code receipt}, {@code spending}, {@code service}, {@code delivery},
     *     {@code payment} (for a delivery), {@code answer} (to a need), {@code outcome} (of a need), {@code deal} (closed
     *     without an event), {@code market} (a step in a foreign market), {@code account} (for the person {@code of}, who
     *     signs in for the firm), {@code refused} (a rejected delivery), or an action of {@link DemoFirmEvents}
     * @param of the contribution's purpose, the name of the service or firm event, or the start of the need's text
     * @param data the form answers, without date and ids
     */
    record OperationStep(
            String initiative,
            LocalDate day,
            String by,
            String what,
            @Nullable String of,
            @Nullable String firm,
            ObjectNode data) {}

    /**
     * A step in measuring an initiative's results.
     *
     * @param initiative the initiative's name
     * @param what {@code design} (of the evaluation), {@code indicator} (defines one), {@code measurement}, {@code register}
     *     (imports organisations from a file), {@code firms} (measures single firms), {@code targets}, or {@code change} (of
     *     the baseline, which the council decides)
     * @param of the indicator's name, or null
     * @param data the form answers, without a measurement's date
     * @param votes the council's ballots, if the council decides
     */
    record ResultStep(
            String initiative,
            LocalDate day,
            String by,
            String what,
            @Nullable String of,
            ObjectNode data,
            @Nullable List<StoryBallot> votes) {}

    /** @param rule null for the simple rule */
    record Council(String name, LocalDate founded, @Nullable CouncilRule rule, List<SeatStory> seats) {}

    record SeatStory(
            String position,
            String institution,
            String sector,
            String holder,
            @Nullable String post,
            @Nullable SubstituteStory substitute) {}

    record SubstituteStory(String person, LocalDate since) {}

    /**
     * @param key a short name, also used to store the seeding progress
     * @param words the values of the {@code {{word}}} placeholders in its form answers
     * @param advisers its advisory council, if it has one
     * @param registration the answers to the registration form
     * @param answers its own answers, by form, which replace the defaults in every step
     * @param after the steps after the council's session
     */
    record InitiativeStory(
            String key,
            LocalDate registered,
            Map<String, String> words,
            ObjectNode registration,
            @Nullable Map<String, ObjectNode> answers,
            List<Step> steps,
            @Nullable Council advisers,
            @Nullable List<Step> after) {

        /** Returns the steps completed by today. Later ones are left for real users. */
        List<Step> until(LocalDate today) {
            return steps.stream().takeWhile(step -> step.happenedBy(today)).toList();
        }

        /** Returns the answers, by form, that differ from the defaults. The step's answers override the initiative's. */
        Map<String, ObjectNode> answersIn(Step step) {
            Map<String, ObjectNode> all = new HashMap<>(answers == null ? Map.of() : answers);
            if (step.data() != null) {
                step.data()
                        .forEach((form, data) -> all.merge(
                                form, data, (usual, own) -> usual.deepCopy().setAll(own)));
            }
            return all;
        }
    }

    /**
     * One step of an initiative's story.
     *
     * @param what {@code work}: the team does its open tasks until none is left or {@code until} is done; {@code vote};
     *     {@code advisers}: founds its advisory council; {@code opinions} and {@code end-opinions}: consults that council;
     *     {@code conditions}: {@code by} does the tasks about conditions; {@code recuse}; {@code hold}, {@code resume}
     * @param from the first day, or null for the day after the last action
     * @param over the date by which this step and the undated ones after it are done; set if that may be in the future
     * @param every the days between two tasks
     * @param until the last element to complete
     * @param votes ballots or opinions by username, in this order, a day apart
     * @param data the answers, by form, that differ from the defaults
     */
    record Step(
            String what,
            @Nullable LocalDate from,
            @Nullable LocalDate over,
            int every,
            @Nullable String until,
            @Nullable String by,
            @Nullable String grounds,
            @Nullable LocalDate untilDate,
            @Nullable List<StoryBallot> votes,
            @Nullable Map<String, ObjectNode> data) {

        static Step on(LocalDate day, String what) {
            return new Step(what, day, null, 1, null, null, null, null, null, null);
        }

        private boolean happenedBy(LocalDate today) {
            return over == null || !over.isAfter(today);
        }
    }

    /** @param vote the vote or opinion */
    record StoryBallot(
            String by,
            String vote,
            @Nullable String grounds,
            @Nullable List<Condition> conditions,
            @Nullable List<String> steps) {

        BallotContent ballotContent() {
            return new BallotContent(Vote.valueOf(vote), grounds, conditions == null ? List.of() : conditions)
                    .withSteps(steps);
        }
    }

    /**
     * A session with its minutes.
     *
     * @param statement the statement with which the minutes are signed
     * @param points the agenda items, in order
     */
    record SessionStory(LocalDate convened, String place, String notice, String statement, List<Point> points) {}

    /**
     * A milestone on the session's agenda.
     *
     * @param initiative the key of the initiative's story
     * @param attendance the arrivals and departures before this item, by username
     * @param recused the member who declares a conflict of interest
     * @param grounds that member's reason
     * @param votes the ballots that members cast themselves
     * @param hands the show of hands, which the secretary records in one step
     */
    record Point(
            String initiative,
            Map<String, AttendanceMode> attendance,
            @Nullable String recused,
            @Nullable String grounds,
            @Nullable List<StoryBallot> votes,
            @Nullable List<StoryBallot> hands) {}
}
