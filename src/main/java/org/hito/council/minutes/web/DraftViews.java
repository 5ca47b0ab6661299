package org.hito.council.minutes.web;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.command.ApiView;
import org.hito.command.Commands;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesCopies;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.actionitem.ActionItem;
import org.hito.council.minutes.actionitem.ActionItemDetails;
import org.hito.council.minutes.actionitem.SyncActionItems;
import org.hito.council.minutes.comment.CommentPeriod;
import org.hito.council.minutes.comment.DraftComment;
import org.hito.council.minutes.comment.PointComments;
import org.hito.council.minutes.draft.DraftId;
import org.hito.council.minutes.draft.MinutesDraftService;
import org.hito.identity.People;
import org.hito.identity.PersonView;
import org.hito.platform.community.CommunityCalendar;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Builds the {@link DraftView} of draft minutes, with people's names. */
@Component
class DraftViews implements ApiView<DraftId, DraftView>, PointComments {

    private final MinutesList list;
    private final MinutesDraftService draftService;
    private final SyncActionItems syncActionItems;
    private final People people;
    private final CommunityCalendar calendar;
    private final MinutesContext.Loader contexts;
    private final Commands commands;
    private final MinutesAccess access;
    private final MinutesCopies copies;

    DraftViews(
            MinutesList list,
            MinutesDraftService draftService,
            SyncActionItems syncActionItems,
            People people,
            CommunityCalendar calendar,
            MinutesContext.Loader contexts,
            Commands commands,
            MinutesAccess access,
            MinutesCopies copies) {
        this.copies = copies;
        this.access = access;
        this.list = list;
        this.draftService = draftService;
        this.syncActionItems = syncActionItems;
        this.people = people;
        this.calendar = calendar;
        this.contexts = contexts;
        this.commands = commands;
    }

    @Override
    public DraftView view(DraftId result) {
        return of(result.minutes());
    }

    DraftView of(UUID id) {
        Minutes minutes = list.visible(id);
        List<DraftPoint> points = draftService.points(minutes);
        List<DraftComment> comments = draftService.comments(id);
        List<ActionItem> tasks = syncActionItems.of(id);
        Map<UUID, PersonView> names = people.all(Stream.concat(
                        points.stream()
                                .map(DraftPoint::wording)
                                .filter(Objects::nonNull)
                                .map(DraftPoint.Wording::by),
                        Stream.concat(
                                comments.stream().map(DraftComment::by),
                                tasks.stream().map(it -> it.what().person()).filter(Objects::nonNull)))
                .collect(Collectors.toSet()));
        Set<Integer> hidden = access.hiddenPoints(minutes);
        return new DraftView(
                id,
                minutes.number(),
                minutes.digest(),
                draftService.sharing(minutes).map(CommentPeriod::until).orElse(null),
                draftService.acceptsComments(minutes),
                points.stream()
                        .map(it -> hidden.contains(it.number())
                                ? reduced(minutes, it, comments, names)
                                : point(it, comments, tasks, names))
                        .toList(),
                commands.may(contexts.of(minutes)));
    }

    @Override
    public List<DraftView.CommentView> on(DraftPoint point) {
        List<DraftComment> comments = draftService.comments(point.minutes()).stream()
                .filter(it -> it.point().equals(point.id()))
                .toList();
        Map<UUID, PersonView> names =
                people.all(comments.stream().map(DraftComment::by).collect(Collectors.toSet()));
        return comments.stream()
                .map(it -> comment(it, point, names.get(it.by())))
                .toList();
    }

    private DraftView.WordedPointView point(
            DraftPoint it, List<DraftComment> comments, List<ActionItem> tasks, Map<UUID, PersonView> names) {
        DraftPoint.Wording wording = it.wording();
        return new DraftView.WordedPointView(
                it.id(),
                it.number(),
                it.place(),
                draftService.localisedTitle(it, LocaleContextHolder.getLocale()),
                wording == null || wording.discussed().isEmpty() ? null : wording.discussed(),
                wording == null ? List.of() : wording.recommendations().lines().toList(),
                wording == null ? null : wording(wording, names.get(wording.by())),
                tasks.stream()
                        .filter(task -> task.point() == it.number())
                        .map(task -> task(task.what(), names))
                        .toList(),
                comments.stream()
                        .filter(comment -> comment.point().equals(it.id()))
                        .map(comment -> comment(comment, it, names.get(comment.by())))
                        .toList(),
                draftService.generatedParts(it, LocaleContextHolder.getLocale().getLanguage()));
    }

    /** A member with a conflict of interest in a point reads its title, its outcome and their own comments. */
    private DraftView.WordedPointView reduced(
            Minutes minutes, DraftPoint point, List<DraftComment> comments, Map<UUID, PersonView> names) {
        UUID reader = people.current().id();
        return new DraftView.WordedPointView(
                point.id(),
                point.number(),
                point.place(),
                draftService.localisedTitle(point, LocaleContextHolder.getLocale()),
                null,
                List.of(),
                null,
                List.of(),
                comments.stream()
                        .filter(it -> it.point().equals(point.id()) && it.by().equals(reader))
                        .map(it -> comment(it, point, names.get(reader)))
                        .toList(),
                copies.text(minutes, MinutesViews.language()).parts().stream()
                        .filter(it -> Objects.equals(it.point(), point.number()))
                        .toList());
    }

    private static DraftView.AgreedView task(ActionItemDetails it, Map<UUID, PersonView> names) {
        PersonView person = it.person() == null ? null : names.get(it.person());
        return new DraftView.AgreedView(
                it.text(),
                person == null ? Objects.requireNonNullElse(it.name(), "") : person.displayName(),
                it.until());
    }

    private DraftView.CommentView comment(DraftComment it, DraftPoint point, @Nullable PersonView by) {
        return new DraftView.CommentView(
                by == null ? "" : by.username(),
                by == null ? "" : by.displayName(),
                calendar.at(it.at()),
                it.text(),
                it.answered(point));
    }

    private DraftView.WordingView wording(DraftPoint.Wording it, @Nullable PersonView by) {
        return new DraftView.WordingView(
                it.id(), by == null ? "" : by.username(), by == null ? "" : by.displayName(), calendar.at(it.at()));
    }
}
