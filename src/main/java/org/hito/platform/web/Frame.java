package org.hito.platform.web;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.hito.platform.CommunityProfile;
import org.hito.platform.FramePerson;
import org.hito.platform.InboxCount;
import org.hito.platform.MenuEntry;
import org.hito.platform.MovableClock;
import org.hito.platform.PastMoment;
import org.hito.platform.StoredWord;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * What the bar on top and the foot of every page say, as {@code frame} in every template. It is asked only while a page
 * is drawn, so a call of the API costs nothing here.
 */
@Component("frame")
public class Frame {

    /** Attribute of a request: the moment that was asked for, of a page that tells of today alone. */
    public static final String NOT_SHOWN = Frame.class.getName() + ".not-shown";

    private final HttpServletRequest request;
    private final SingletonSupplier<Optional<FramePerson>> people;
    private final SingletonSupplier<Optional<InboxCount>> inbox;
    private final List<MenuEntry> menu;
    private final CommunityProfile community;
    private final Moments moments;
    private final MovableClock clock;
    private final AsOfPaths asOf;

    Frame(
            HttpServletRequest request,
            ObjectProvider<FramePerson> people,
            ObjectProvider<InboxCount> inbox,
            ObjectProvider<MenuEntry> menu,
            CommunityProfile community,
            Moments moments,
            MovableClock clock,
            AsOfPaths asOf) {
        this.request = request;
        this.people = SingletonSupplier.of(() -> people.stream().findFirst());
        this.inbox = SingletonSupplier.of(() -> inbox.stream().findFirst());
        this.menu = menu.stream().toList();
        this.community = community;
        this.moments = moments;
        this.clock = clock;
        this.asOf = asOf;
    }

    public String getCommunity() {
        return community.name();
    }

    public CommunityName getCommunityName() {
        return CommunityName.of(community.name());
    }

    /** Its name and where it is at work. */
    public String getPlace() {
        return community.place();
    }

    /** File name of the logo, or nothing. */
    public String getLogo() {
        return community.logo();
    }

    /** The colour of the community without its {@code #}, where it has one of its own. */
    public @Nullable String getColour() {
        return community.colour().map(it -> it.hex().substring(1)).orElse(null);
    }

    public FramePerson.@Nullable Person getPerson() {
        return people.obtain().flatMap(FramePerson::current).orElse(null);
    }

    public int getInboxCount() {
        FramePerson.Person person = getPerson();
        return person == null || person.guest()
                ? 0
                : inbox.obtain().map(InboxCount::ofCurrentPerson).orElse(0);
    }

    public MainMenu menuFor(FramePerson.@Nullable Person person) {
        return new MainMenu(menu, person, path());
    }

    /** Whether the page now shown lies at or below this path. */
    public boolean within(String path) {
        String here = path();
        return here.equals(path) || (!path.equals("/") && here.startsWith(path + "/"));
    }

    /** Whether the page now shown is this one. */
    public boolean at(String path) {
        return path().equals(path);
    }

    /** What somebody has written into the database that this page cannot read. */
    public Set<String> getUnknownWords() {
        return StoredWord.unknown();
    }

    public String getLanguage() {
        return LocaleContextHolder.getLocale().getLanguage();
    }

    public @Nullable String getTheme() {
        return ThemeChoice.of(request);
    }

    public @Nullable String getVersion() {
        return getClass().getPackage().getImplementationVersion();
    }

    /** This page again, with one choice of the person in its address. */
    public String here(String parameter, String value) {
        return UriComponentsBuilder.fromPath(path())
                .query(request.getQueryString())
                .replaceQueryParam(parameter, value)
                .build()
                .toUriString();
    }

    /** Another view of this list, with the same filters and from its first page. */
    public String withFilters(String path) {
        return UriComponentsBuilder.fromPath(path)
                .query(request.getQueryString())
                .replaceQueryParam("after")
                .build()
                .toUriString();
    }

    /** The day as of which this page tells, if that is not today. */
    public @Nullable LocalDate getAsOf() {
        Instant past = PastMoment.read();
        return past == null ? null : moments.date(past);
    }

    /** The same in words, with its time where one was asked for. */
    public @Nullable String getAsOfWords() {
        Instant past = PastMoment.read();
        String asked = request.getParameter(AsOfPaths.AT);
        return past == null ? null : asked != null && asked.contains("T") ? moments.moment(past) : moments.day(past);
    }

    /** The day that was asked for, of a page that tells of today alone. */
    public @Nullable LocalDate getNotShown() {
        return request.getAttribute(NOT_SHOWN) instanceof Instant asked ? moments.date(asked) : null;
    }

    /** Whether the page now shown can be read as it stood on another day. */
    public boolean isOnRecord() {
        FramePerson.Person person = getPerson();
        return person != null && !person.guest() && asOf.isAsOf(path());
    }

    /** The last day that can be asked for, also on a page of the past. */
    public LocalDate getLatest() {
        return moments.date(clock.present());
    }

    /** Two days that were asked for in the wrong order, in words: nothing lies between them, and the page says why. Null if all is well. */
    public @Nullable List<String> getBackwards() {
        String from = request.getParameter("from");
        String to = request.getParameter("to");
        if (from == null || to == null) {
            return null;
        }
        try {
            LocalDate first = LocalDate.parse(from);
            LocalDate last = LocalDate.parse(to);
            return first.isAfter(last) ? List.of(moments.day(first), moments.day(last)) : null;
        } catch (DateTimeParseException noDays) {
            return null;
        }
    }

    /** This page as it is today. */
    public String getToday() {
        return UriComponentsBuilder.fromPath(path())
                .query(request.getQueryString())
                .replaceQueryParam(AsOfPaths.AT)
                .build()
                .toUriString();
    }

    /** Of the page now shown, without what follows a question mark. */
    public String getPath() {
        return path();
    }

    private String path() {
        return Paths.asked(request);
    }
}
