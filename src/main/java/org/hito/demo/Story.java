package org.hito.demo;

import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.hito.council.round.CastBallot.Said;
import org.hito.council.round.Condition;
import org.hito.council.rule.CouncilRule;
import org.hito.council.rule.Vote;
import org.hito.council.session.AttendanceMode;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * What happened to the demonstration community, as {@code demo/community.json} tells it.
 *
 * @param body the promoter council
 * @param initiatives their lives
 * @param session that the promoter council holds on milestones of several of them
 * @param stock what is recorded beside the tasks; on the same day in its order
 * @param results what is measured of the initiative that operates longest
 * @param groups working groups that carry some of the projects
 * @param projects their lives, gate by gate
 * @param telling what one of the initiatives makes public in the end
 */
record Story(
        Council body,
        List<Life> initiatives,
        Sitting session,
        List<StockAct> stock,
        List<Finding> results,
        List<Gathering> groups,
        List<Venture> projects,
        Telling telling,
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
     * A public page.
     *
     * @param initiative its name
     * @param data answers to the form that prepares it, without the figures
     * @param before what it told to some before it told everybody
     */
    record Telling(
            String initiative, LocalDate day, String by, String approvedBy, ObjectNode data, List<Spoken> before) {}

    /** @param data answers to the form that records it, without the day */
    record Spoken(LocalDate day, String by, ObjectNode data) {}

    /**
     * People who form a working group.
     *
     * @param initiative its name
     * @param members by username
     */
    record Gathering(String initiative, LocalDate day, String by, String theme, String purpose, List<String> members) {}

    /**
     * A project.
     *
     * @param initiative its name
     * @param day of the proposal
     * @param every days between two things that happen
     * @param proposal answers to the form that proposes it; a group by its theme
     * @param gates what is decided at its gates; the story ends before the next
     * @param votes of the council, where it decides
     * @param data answers to its forms that differ from those of all projects
     */
    record Venture(
            String initiative,
            LocalDate day,
            int every,
            String by,
            Map<String, String> words,
            ObjectNode proposal,
            List<Decided> gates,
            @Nullable List<Cast> votes,
            @Nullable Map<String, ObjectNode> data) {}

    /** @param until of a hold, else null */
    record Decided(String decision, String grounds, @Nullable LocalDate until) {}

    /**
     * Something that is recorded beside the tasks.
     *
     * @param initiative its name
     * @param what {@code contribution}, {@code receipt}, {@code spending}, {@code service}, {@code delivery}, {@code payment} of one, {@code answer} to a need, {@code outcome} of it, {@code deal} that the firm closes without an event, {@code market} where the firm takes a step, {@code account} of the person {@code of} who signs in for the firm, {@code refused}: a delivery that is, or what {@link DemoEncounters} knows
     * @param of purpose of the contribution, name of the service or encounter, or how the need begins
     * @param data answers to its form, without day and ids
     */
    record StockAct(
            String initiative,
            LocalDate day,
            String by,
            String what,
            @Nullable String of,
            @Nullable String firm,
            ObjectNode data) {}

    /**
     * Something that is done about what an initiative achieves.
     *
     * @param initiative its name
     * @param what {@code design} of its evaluation, {@code indicator} that is defined, {@code measurement}, {@code register} of organisations that a file brings, {@code firms} of which the same was measured, {@code targets}, or {@code change} of the baseline, which the council decides
     * @param of name of the indicator, else null
     * @param data answers to its form, without the day of a measurement
     * @param votes of the council, where it decides
     */
    record Finding(
            String initiative,
            LocalDate day,
            String by,
            String what,
            @Nullable String of,
            ObjectNode data,
            @Nullable List<Cast> votes) {}

    /** @param rule null for the simple one */
    record Council(String name, LocalDate founded, @Nullable CouncilRule rule, List<SeatOf> seats) {}

    record SeatOf(
            String position,
            String institution,
            String sector,
            String holder,
            @Nullable String post,
            @Nullable StandIn substitute) {}

    record StandIn(String person, LocalDate since) {}

    /**
     * @param key short name, also that of its part of the progress
     * @param words what stands for {@code {{word}}} in the texts of its forms
     * @param advisers its advisory council, if it has one
     * @param registration answers to the registration form
     * @param after what happens once the session was held
     */
    record Life(
            String key,
            LocalDate registered,
            Map<String, String> words,
            ObjectNode registration,
            List<Step> steps,
            @Nullable Council advisers,
            @Nullable List<Step> after) {

        /** What comes later is left to people. */
        List<Step> until(LocalDate today) {
            return steps.stream().takeWhile(step -> step.happenedBy(today)).toList();
        }
    }

    /**
     * One thing that happens.
     *
     * @param what {@code work}: the team's open tasks until none is left or {@code until} has been done; {@code vote}; {@code advisers}: its advisory council is founded; {@code opinions} and
     *     {@code end-opinions}: it is heard; {@code conditions}: what {@code by} has to do about conditions; {@code recuse}; {@code hold}, {@code resume}
     * @param from first day, or null for the day after the last act
     * @param over when this and what follows without a day of its own is done, where that may be still to come
     * @param every days between two tasks
     * @param until element that is the last one done
     * @param votes ballots or opinions by username, in this order, a day apart
     * @param data answers by form that differ from those of all initiatives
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
            @Nullable List<Cast> votes,
            @Nullable Map<String, ObjectNode> data) {

        static Step on(LocalDate day, String what) {
            return new Step(what, day, null, 1, null, null, null, null, null, null);
        }

        private boolean happenedBy(LocalDate today) {
            return over == null || !over.isAfter(today);
        }
    }

    /** @param vote or opinion */
    record Cast(String by, String vote, @Nullable String grounds, @Nullable List<Condition> conditions) {

        Said said() {
            return new Said(Vote.valueOf(vote), grounds, conditions == null ? List.of() : conditions);
        }
    }

    /**
     * A session with its minutes.
     *
     * @param statement with which they are signed
     * @param points of the agenda, in their order
     */
    record Sitting(LocalDate convened, String place, String notice, String statement, List<Point> points) {}

    /**
     * A milestone at the session.
     *
     * @param initiative key of its life
     * @param attendance by username of the member: who comes, and who goes, before the point is taken up
     * @param recused member who declares a conflict of interest
     * @param grounds of that member
     * @param votes cast by members themselves
     * @param hands shown, and written down by the secretary in one go
     */
    record Point(
            String initiative,
            Map<String, AttendanceMode> attendance,
            @Nullable String recused,
            @Nullable String grounds,
            @Nullable List<Cast> votes,
            @Nullable List<Cast> hands) {}
}
