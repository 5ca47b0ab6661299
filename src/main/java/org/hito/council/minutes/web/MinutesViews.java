package org.hito.council.minutes.web;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesCopies;
import org.hito.council.minutes.MinutesId;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.pdf.MinutesPdf;
import org.hito.council.minutes.writtenvote.DisputesInMinutes;
import org.hito.council.minutes.writtenvote.WrittenVotes;
import org.hito.council.round.Round;
import org.hito.council.round.web.RoundView;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the {@link MinutesView}s for the current user, with people's names. */
@Component
public class MinutesViews {

    private final MinutesPdf minutesPdf;
    private final WrittenVotes votes;
    private final People people;
    private final CommunityCalendar calendar;
    private final MinutesContext.Loader contexts;
    private final Commands commands;
    private final MinutesCopies copies;
    private final DisputesInMinutes disputes;
    private final MinutesAccess access;

    MinutesViews(
            MinutesPdf minutesPdf,
            WrittenVotes votes,
            People people,
            CommunityCalendar calendar,
            MinutesContext.Loader contexts,
            Commands commands,
            MinutesCopies copies,
            DisputesInMinutes disputes,
            MinutesAccess access) {
        this.access = access;
        this.minutesPdf = minutesPdf;
        this.votes = votes;
        this.people = people;
        this.calendar = calendar;
        this.contexts = contexts;
        this.commands = commands;
        this.copies = copies;
        this.disputes = disputes;
    }

    MinutesView of(Minutes minutes) {
        return of(contexts.of(minutes));
    }

    MinutesView of(MinutesContext context) {
        Minutes it = context.minutes();
        Set<UUID> ids = new HashSet<>();
        it.signatures().forEach(signature -> ids.add(signature.person()));
        if (it.approval() != null) {
            ids.add(it.approval().by());
        }
        return view(context, people.all(ids));
    }

    public List<MinutesView.LineView> lines(Collection<Minutes> rows) {
        return rows.stream()
                .map(it -> new MinutesView.LineView(
                        it.id(),
                        new RoundView.Named(it.body(), it.spanish().body()),
                        it.number(),
                        it.in(language()).title(),
                        it.session(),
                        it.status(),
                        calendar.at(it.about()),
                        it.corrects(),
                        readableCorrections(it),
                        commands.may(contexts.of(it))))
                .toList();
    }

    /** Builds the view of a written vote that has no minutes yet. */
    MinutesView.VoteView vote(Round it) {
        return new MinutesView.VoteView(
                it.id(),
                it.item().title(),
                calendar.at(Objects.requireNonNull(it.end().at())),
                votes.secretaries(it).stream()
                        .map(person -> new MinutesView.SecretaryView(person.username(), person.displayName()))
                        .toList());
    }

    static String language() {
        return LocaleContextHolder.getLocale().getLanguage().equals("en") ? "en" : "es";
    }

    private MinutesView view(MinutesContext context, Map<UUID, PersonView> names) {
        Minutes it = context.minutes();
        Minutes.Approval approval = it.approval();
        return new MinutesView(
                it.id(),
                new RoundView.Named(it.body(), it.spanish().body()),
                it.number(),
                it.session(),
                it.round(),
                it.status(),
                calendar.at(it.about()),
                copies.text(it, language()),
                it.corrects(),
                readableCorrections(it),
                it.digest(),
                minutesPdf.entryHash(it),
                it.checkpoint(),
                calendar.at(it.draftedAt()),
                approval == null
                        ? null
                        : new MinutesView.ApprovalView(
                                username(names, approval.by()),
                                name(names, approval.by()),
                                calendar.at(approval.at()),
                                approval.round()),
                it.signatures().stream()
                        .map(signature -> new MinutesView.SignatureView(
                                signature.as(),
                                username(names, signature.person()),
                                name(names, signature.person()),
                                signature.statement(),
                                calendar.at(signature.at()),
                                signature.identity()))
                        .toList(),
                commands.may(context));
    }

    private List<Minutes.Link> readableCorrections(Minutes minutes) {
        return minutes.correctedBy().isEmpty() || access.hiddenPoints(minutes).isEmpty()
                ? minutes.correctedBy()
                : List.of();
    }

    boolean isExtract(Minutes minutes) {
        return !access.hiddenPoints(minutes).isEmpty();
    }

    private static String username(Map<UUID, PersonView> names, UUID person) {
        PersonView view = names.get(person);
        return view == null ? "" : view.username();
    }

    private static String name(Map<UUID, PersonView> names, UUID person) {
        PersonView view = names.get(person);
        return view == null ? "" : view.displayName();
    }

    @Component
    record OfMinutes(MinutesViews views) implements ApiView<MinutesContext, MinutesView> {

        @Override
        public MinutesView view(MinutesContext result) {
            return views.of(result);
        }
    }

    @Component
    record OfId(MinutesViews views, MinutesList list) implements ApiView<MinutesId, MinutesView> {

        @Override
        public MinutesView view(MinutesId result) {
            return views.of(list.visible(result.id()));
        }
    }

    List<DisputesInMinutes.Note> disputes(Minutes minutes) {
        return disputes.of(minutes);
    }
}
