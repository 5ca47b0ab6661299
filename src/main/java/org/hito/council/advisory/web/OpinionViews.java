package org.hito.council.advisory.web;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.council.advisory.Adviser;
import org.hito.council.advisory.ConsultationViewer;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.GiveOpinion;
import org.hito.council.advisory.OpinionContext;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.advisory.OutdatedOpinions;
import org.hito.council.body.Bodies;
import org.hito.council.body.Body;
import org.hito.council.round.web.RoundView;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.initiative.Initiatives;
import org.hito.platform.AsOfTime;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.sql.PageOf;
import org.hito.workflow.task.answer.AnswerDifference;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/** Builds the views of consultations, with the advisers' names. */
@Component
public class OpinionViews implements ApiView<OpinionContext, OpinionView> {

    private final Consultations consultations;
    private final Bodies bodies;
    private final Initiatives initiatives;
    private final People people;
    private final CommunityCalendar calendar;
    private final GiveOpinion give;
    private final Commands commands;
    private final OutdatedOpinions outdated;

    OpinionViews(
            Consultations consultations,
            Bodies bodies,
            Initiatives initiatives,
            People people,
            CommunityCalendar calendar,
            GiveOpinion give,
            Commands commands,
            OutdatedOpinions outdated) {
        this.consultations = consultations;
        this.bodies = bodies;
        this.initiatives = initiatives;
        this.people = people;
        this.calendar = calendar;
        this.give = give;
        this.commands = commands;
        this.outdated = outdated;
    }

    OpinionView of(UUID id) {
        return of(List.of(consultations.visible(id))).get(0);
    }

    List<OpinionView> in(UUID initiative) {
        return of(consultations.in(initiative));
    }

    public PageOf<OpinionView> ofBody(UUID body, @Nullable String after, int limit) {
        return consultations.ofBody(body, after, limit).with(this::of);
    }

    @Override
    public OpinionView view(OpinionContext context) {
        return of(List.of(context.request()), context.reader()).get(0);
    }

    private List<OpinionView> of(List<OpinionRequest> requests) {
        return requests.isEmpty() ? List.of() : of(requests, consultations.viewer(requests));
    }

    private List<OpinionView> of(List<OpinionRequest> requests, ConsultationViewer reader) {
        Map<UUID, String> about = initiatives.names(
                requests.stream().map(OpinionRequest::initiative).collect(Collectors.toSet()));
        Map<UUID, Body> asked = bodies.all().stream().collect(Collectors.toMap(Body::id, Function.identity()));
        Map<UUID, PersonView> known = people.all(requests.stream()
                .flatMap(it -> it.advisers().stream())
                .map(Adviser::person)
                .collect(Collectors.toSet()));
        Map<UUID, Integer> heads = consultations.adviserCounts(requests);
        Map<UUID, List<AnswerDifference>> changes = outdated.visibleChanges(requests);
        return requests.stream()
                .map(it -> view(
                        it,
                        new RoundView.Named(
                                it.body(),
                                Objects.requireNonNull(asked.get(it.body()))
                                        .nameAt(
                                                it.end() == null
                                                        ? null
                                                        : it.end().at())),
                        new RoundView.Named(it.initiative(), Objects.requireNonNull(about.get(it.initiative()))),
                        heads.getOrDefault(it.id(), 0),
                        known,
                        changes.getOrDefault(it.id(), List.of()),
                        may(it, reader)))
                .toList();
    }

    private OpinionView view(
            OpinionRequest request,
            RoundView.Named body,
            RoundView.Named initiative,
            int asked,
            Map<UUID, PersonView> known,
            List<AnswerDifference> changes,
            List<String> may) {
        OpinionRequest.End end = request.end();
        return new OpinionView(
                request.id(),
                body,
                initiative,
                request.phase(),
                request.title(),
                request.text(),
                request.papers(),
                calendar.at(request.askedAt()),
                calendar.at(request.deadline()),
                end == null ? "OPEN" : "CLOSED",
                end == null ? null : end.how(),
                end == null ? null : calendar.at(end.at()),
                end == null ? null : end.grounds(),
                asked,
                request.advisers().stream()
                        .map(it -> adviser(it, known.get(it.person())))
                        .toList(),
                end == null
                        ? List.of()
                        : request.missing().stream()
                                .map(it -> name(known.get(it.person())) + " (" + it.institution() + ")")
                                .toList(),
                !changes.isEmpty(),
                changes,
                may);
    }

    /** Giving an opinion is a task and not a command, so its entry is added here. */
    private List<String> may(OpinionRequest request, ConsultationViewer reader) {
        List<String> may = new ArrayList<>(commands.may(new OpinionContext(request, reader)));
        if (AsOfTime.read() == null && give.permission(request, reader).isGranted()) {
            may.add("give");
        }
        return may;
    }

    private OpinionView.AdviserView adviser(Adviser adviser, @Nullable PersonView person) {
        Adviser.Answer answer = adviser.given();
        return new OpinionView.AdviserView(
                adviser.seat(),
                person == null ? "" : person.username(),
                name(person),
                adviser.institution(),
                adviser.post(),
                answer == null ? null : answer.opinion(),
                answer == null ? null : answer.grounds(),
                answer == null ? null : calendar.at(answer.at()));
    }

    private static String name(@Nullable PersonView person) {
        return person == null ? "" : person.displayName();
    }
}
