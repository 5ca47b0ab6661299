package org.hito.council.minutes;

import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.council.item.ItemTitles;
import org.hito.council.minutes.MinutesText.Part;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.NotFound;
import org.hito.platform.Permission;
import org.hito.platform.StateMoved;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** A draft as its editors have it before them: what the record says, and their words in it. */
@Component
public class DraftDesk {

    private final MinutesAccess access;
    private final DraftTable table;
    private final CommentTable comments;
    private final ComposeDraft compose;
    private final ItemTitles titles;
    private final AgreeTasks agree;
    private final CanonicalText canonical;
    private final RewordMinutes reword;
    private final MinutesOnAgenda session;
    private final CommunityCalendar calendar;
    private final Moments moments;

    DraftDesk(
            MinutesAccess access,
            DraftTable table,
            CommentTable comments,
            ComposeDraft compose,
            ItemTitles titles,
            AgreeTasks agree,
            CanonicalText canonical,
            RewordMinutes reword,
            MinutesOnAgenda session,
            CommunityCalendar calendar,
            Moments moments) {
        this.access = access;
        this.table = table;
        this.comments = comments;
        this.compose = compose;
        this.titles = titles;
        this.agree = agree;
        this.canonical = canonical;
        this.reword = reword;
        this.session = session;
        this.calendar = calendar;
        this.moments = moments;
    }

    /** Whether the text of the minutes can still be changed. */
    Permission editable(MinutesContext context) {
        Minutes minutes = context.minutes();
        Permission draft = context.statusIs(MinutesStatus.DRAFT);
        return draft.isGranted()
                ? draft.unless(!table.has(minutes.id()), () -> new StateMoved("problem.minutes-without-words"))
                        .and(session.wording(minutes))
                : draft;
    }

    /** The point with this id. The caller checks access to its minutes. */
    DraftPoint point(UUID id) {
        return table.point(id).orElseThrow(DraftDesk::unknown);
    }

    /** The point that the request names. */
    DraftPoint point(MinutesContext context) {
        return table.point(context.minutes().id(), context.pointNumber()).orElseThrow(DraftDesk::unknown);
    }

    /** The last day for comments, while they are being accepted. */
    public Optional<LocalDate> commentsUntil(Minutes minutes) {
        return open(minutes) ? sharing(minutes).map(Sharing::until) : Optional.empty();
    }

    /** In the order of the minutes, which the acting person sees. */
    public List<DraftPoint> points(Minutes minutes) {
        return table.points(minutes.id());
    }

    /** Until when members comment on it, if they are asked to. */
    public Optional<Sharing> sharing(Minutes minutes) {
        return comments.sharing(minutes.id());
    }

    /** Comments on it are still asked for, which ends as soon as the body votes on it. */
    public boolean open(Minutes minutes) {
        return minutes.status() == MinutesStatus.DRAFT
                && sharing(minutes).filter(it -> !calendar.past(it.until())).isPresent()
                && session.wording(minutes).isGranted();
    }

    /**
     * Leave to approve a draft as far as members have a say in it: the day until which they comment is over, and each comment was
     * attended to.
     *
     * @param meeting the body does it at a session, where whoever comments is heard: the last day is enough
     */
    public Permission heard(Minutes minutes, boolean meeting) {
        return Permission.granted()
                .unless(
                        sharing(minutes)
                                .map(Sharing::until)
                                .filter(it -> meeting ? it.isAfter(calendar.today()) : !calendar.past(it)),
                        it -> new StateMoved("problem.minutes-in-comments", moments.day(it)))
                .unless(comments.waiting(minutes.id()), () -> new StateMoved("problem.minutes-unattended"));
    }

    /** What members said about its points, the first one first. */
    public List<DraftComment> comments(UUID minutes) {
        access.visible(minutes);
        return comments.comments(minutes);
    }

    /** As minutes call the point now. */
    public String title(DraftPoint point) {
        return point.wording() == null
                ? compose.title(record(point.minutes()), point.number())
                : point.wording().title();
    }

    /** The same for a reader of that language: a title that was only proposed is said in it. */
    public String called(DraftPoint point, Locale language) {
        return point.beside() ? compose.beside(title(point), language) : titles.say(title(point), language);
    }

    /** What was typed over a title as it was shown, in whatever language that was. */
    String typed(DraftPoint point, String title) {
        return title.equals(called(point, LocaleContextHolder.getLocale())) ? title(point) : title;
    }

    /** What the record says of a point, which nobody words. */
    public List<Part> recorded(DraftPoint point, String language) {
        CanonicalText.Both record = record(point.minutes());
        return compose.of(language.equals("en") ? record.en() : record.es(), point.number());
    }

    /** Replaces the generated text and keeps what the editors have written. */
    void redraft(Minutes minutes, CanonicalText.Both generated) {
        table.replaceRecord(minutes.id(), canonical.write(generated));
        follow(minutes, RewordMinutes.Change.REDRAFTED, Map.of());
    }

    /** The text follows its words. */
    void follow(Minutes minutes, RewordMinutes.Change change, Map<String, @Nullable Object> told) {
        reword.execute(
                minutes,
                compose.compose(record(minutes.id()), table.points(minutes.id()), agree.of(minutes.id())),
                change,
                told);
    }

    private CanonicalText.Both record(UUID minutes) {
        return canonical.read(table.record(minutes));
    }

    private static NotFound unknown() {
        return new NotFound("problem.point-not-found");
    }
}
