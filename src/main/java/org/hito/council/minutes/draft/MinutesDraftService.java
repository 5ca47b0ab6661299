package org.hito.council.minutes.draft;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.ItemTitles;
import org.hito.council.minutes.CanonicalMinutesText;
import org.hito.council.minutes.DraftPoint;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesContext;
import org.hito.council.minutes.MinutesOnAgenda;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.council.minutes.RewordMinutes;
import org.hito.council.minutes.actionitem.SyncActionItems;
import org.hito.council.minutes.comment.CommentPeriod;
import org.hito.council.minutes.comment.CommentTable;
import org.hito.council.minutes.comment.DraftComment;
import org.hito.platform.Permission;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.problem.NotFound;
import org.hito.platform.problem.StateConflict;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Reads and updates draft minutes: the generated text, the editors' text, the comment period and the comments. */
@Component
public class MinutesDraftService {

    private final MinutesAccess access;
    private final DraftTable table;
    private final CommentTable comments;
    private final ComposeDraft compose;
    private final ItemTitles titles;
    private final SyncActionItems syncActionItems;
    private final CanonicalMinutesText canonical;
    private final RewordMinutes reword;
    private final MinutesOnAgenda minutesOnAgenda;
    private final CommunityCalendar calendar;
    private final DateFormatter dateFormatter;

    MinutesDraftService(
            MinutesAccess access,
            DraftTable table,
            CommentTable comments,
            ComposeDraft compose,
            ItemTitles titles,
            SyncActionItems syncActionItems,
            CanonicalMinutesText canonical,
            RewordMinutes reword,
            MinutesOnAgenda minutesOnAgenda,
            CommunityCalendar calendar,
            DateFormatter dateFormatter) {
        this.access = access;
        this.table = table;
        this.comments = comments;
        this.compose = compose;
        this.titles = titles;
        this.syncActionItems = syncActionItems;
        this.canonical = canonical;
        this.reword = reword;
        this.minutesOnAgenda = minutesOnAgenda;
        this.calendar = calendar;
        this.dateFormatter = dateFormatter;
    }

    /** Whether the text of the minutes can still be changed. */
    Permission editable(MinutesContext context) {
        Minutes minutes = context.minutes();
        Permission draft = context.statusIs(MinutesStatus.DRAFT);
        return draft.isGranted()
                ? draft.unless(!table.has(minutes.id()), () -> new StateConflict("problem.minutes-without-words"))
                        .and(minutesOnAgenda.wording(minutes))
                : draft;
    }

    /** The point with this id. The caller checks access to its minutes. */
    DraftPoint point(UUID id) {
        return table.point(id).orElseThrow(MinutesDraftService::unknown);
    }

    /** The point that the request names. */
    DraftPoint point(MinutesContext context) {
        return table.point(context.minutes().id(), context.pointNumber()).orElseThrow(MinutesDraftService::unknown);
    }

    /** The last day for comments, while they are being accepted. */
    public Optional<LocalDate> commentsUntil(Minutes minutes) {
        return acceptsComments(minutes) ? sharing(minutes).map(CommentPeriod::until) : Optional.empty();
    }

    /** Returns the agenda items in their order in the minutes. The caller has checked that the user may see the minutes. */
    public List<DraftPoint> points(Minutes minutes) {
        return table.points(minutes.id());
    }

    /** Returns the comment period, if the draft was shared. */
    public Optional<CommentPeriod> sharing(Minutes minutes) {
        return comments.sharing(minutes.id());
    }

    /** Whether comments are still accepted. They close as soon as the body starts to vote on the draft. */
    public boolean acceptsComments(Minutes minutes) {
        return minutes.status() == MinutesStatus.DRAFT
                && sharing(minutes).filter(it -> !calendar.past(it.until())).isPresent()
                && minutesOnAgenda.wording(minutes).isGranted();
    }

    /**
     * Permission to approve a draft as far as comments are concerned: the comment period is over and every comment is
     * answered.
     *
     * @param meeting the body approves at a session, where members can still speak, so the period's last day is early enough
     */
    public Permission commentsSettled(Minutes minutes, boolean meeting) {
        return Permission.granted()
                .unless(
                        sharing(minutes)
                                .map(CommentPeriod::until)
                                .filter(it -> meeting ? it.isAfter(calendar.today()) : !calendar.past(it)),
                        it -> new StateConflict("problem.minutes-in-comments", dateFormatter.day(it)))
                .unless(comments.hasUnanswered(minutes.id()), () -> new StateConflict("problem.minutes-unattended"));
    }

    /** Returns the members' comments, oldest first. */
    public List<DraftComment> comments(UUID minutes) {
        access.visible(minutes);
        return comments.comments(minutes);
    }

    /** Returns the current title of an agenda item in the minutes. */
    public String title(DraftPoint point) {
        return point.wording() == null
                ? compose.title(record(point.minutes()), point.number())
                : point.wording().title();
    }

    /** Returns the title in this language; a generated title is translated. */
    public String localisedTitle(DraftPoint point, Locale language) {
        return point.outsideAgenda()
                ? compose.otherBusinessTitle(title(point), language)
                : titles.say(title(point), language);
    }

    /** Returns the title to store: the stored one if the user left the displayed translation unchanged, otherwise the input. */
    String titleToStore(DraftPoint point, String title) {
        return title.equals(localisedTitle(point, LocaleContextHolder.getLocale())) ? title(point) : title;
    }

    /** Returns the generated, read-only parts about an agenda item. */
    public List<Part> generatedParts(DraftPoint point, String language) {
        CanonicalMinutesText.Bilingual record = record(point.minutes());
        return compose.of(language.equals("en") ? record.en() : record.es(), point.number());
    }

    /** Replaces the generated text and keeps what the editors have written. */
    public void redraft(Minutes minutes, CanonicalMinutesText.Bilingual generated) {
        table.replaceRecord(minutes.id(), canonical.write(generated));
        rebuild(minutes, RewordMinutes.Change.REDRAFTED, Map.of());
    }

    /** Rebuilds the text of the minutes after an edit. */
    void rebuild(Minutes minutes, RewordMinutes.Change change, Map<String, @Nullable Object> details) {
        reword.execute(
                minutes,
                compose.compose(record(minutes.id()), table.points(minutes.id()), syncActionItems.of(minutes.id())),
                change,
                details);
    }

    private CanonicalMinutesText.Bilingual record(UUID minutes) {
        return canonical.read(table.generatedText(minutes));
    }

    private static NotFound unknown() {
        return new NotFound("problem.point-not-found");
    }
}
