package org.hito.platform.layout;

import jakarta.servlet.http.HttpServletRequest;
import java.time.Instant;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.hito.platform.AsOfTime;
import org.hito.platform.MovableClock;
import org.hito.platform.RequestPaths;
import org.hito.platform.community.CommunityProfile;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.sql.StoredEnum;
import org.hito.platform.text.SearchPatterns;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * The data for the header and footer of every page, available as {@code frame} in templates. It is evaluated only while a
 * page is rendered, so it costs API calls nothing.
 */
@Component("pageLayout")
public class PageLayout {

    /** The parameters of search fields, and how many of their characters are used. */
    private static final Map<String, Integer> SEARCH_LIMITS = Map.of(
            "q", SearchPatterns.LONGEST, "called", SearchPatterns.LONGEST, "words", SearchPatterns.LONGEST_IN_AUDIT);

    /** The request attribute with the requested as-of time, on a page that can only show current data. */
    public static final String NOT_SHOWN = PageLayout.class.getName() + ".not-shown";

    /** The request attribute of a server error's page, which must not depend on the database. */
    public static final String FAILED = PageLayout.class.getName() + ".failed";

    private final HttpServletRequest request;
    private final SingletonSupplier<Optional<LayoutUserProvider>> people;
    private final SingletonSupplier<Optional<OpenTaskCounter>> taskCounter;
    private final SingletonSupplier<Optional<HelpLinks>> help;
    private final List<MenuEntry> menu;
    private final CommunityProfile community;
    private final DateFormatter dateFormatter;
    private final MovableClock clock;
    private final AsOfPaths asOf;

    PageLayout(
            HttpServletRequest request,
            ObjectProvider<LayoutUserProvider> layoutUserProvider,
            ObjectProvider<OpenTaskCounter> taskCounter,
            ObjectProvider<HelpLinks> help,
            ObjectProvider<MenuEntry> menu,
            CommunityProfile community,
            DateFormatter dateFormatter,
            MovableClock clock,
            AsOfPaths asOf) {
        this.request = request;
        this.people = SingletonSupplier.of(() -> layoutUserProvider.stream().findFirst());
        this.taskCounter = SingletonSupplier.of(() -> taskCounter.stream().findFirst());
        this.help = SingletonSupplier.of(() -> help.stream().findFirst());
        this.menu = menu.stream().toList();
        this.community = community;
        this.dateFormatter = dateFormatter;
        this.clock = clock;
        this.asOf = asOf;
    }

    public String getCommunity() {
        return community.name();
    }

    public CommunityName getCommunityName() {
        return CommunityName.of(community.name());
    }

    /** The community's name and territory. */
    public String getPlace() {
        return community.place();
    }

    /** The file name of the logo, or an empty string. */
    public String getLogo() {
        return community.logo();
    }

    /** The community's colour without its {@code #}, or null if it uses the default. */
    public @Nullable String getColour() {
        return community.colour().map(it -> it.hex().substring(1)).orElse(null);
    }

    public boolean isFailed() {
        return request.getAttribute(FAILED) != null;
    }

    public LayoutUserProvider.@Nullable Person getPerson() {
        return isFailed()
                ? null
                : people.obtain().flatMap(LayoutUserProvider::current).orElse(null);
    }

    public int getInboxCount() {
        LayoutUserProvider.Person person = getPerson();
        return person == null || person.guest()
                ? 0
                : taskCounter.obtain().map(OpenTaskCounter::ofCurrentPerson).orElse(0);
    }

    public MainMenu menuFor(LayoutUserProvider.@Nullable Person person) {
        return new MainMenu(menu, person, path());
    }

    /** The URL of the help's topic for the current page, or of its index. */
    public String helpFor(LayoutUserProvider.Person person) {
        return help.obtain().flatMap(it -> it.topicOf(path(), person.roles())).orElse("/help");
    }

    /** Whether the current page is at or under this path. */
    public boolean within(String path) {
        String here = path();
        return here.equals(path) || (!path.equals("/") && here.startsWith(path + "/"));
    }

    /** Whether the current page has this path. */
    public boolean at(String path) {
        return path().equals(path);
    }

    /** The database values that this page could not parse. */
    public Set<String> getUnknownWords() {
        return StoredEnum.unknown();
    }

    /** How many characters of this page's search were used, or null if all were. */
    public @Nullable Integer getSearchCutAt() {
        return SEARCH_LIMITS.entrySet().stream()
                .filter(it -> request.getParameter(it.getKey()) != null)
                .filter(it -> request.getParameter(it.getKey()).length() > it.getValue())
                .map(Map.Entry::getValue)
                .min(Integer::compare)
                .orElse(null);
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

    /** The URL of the current page with one query parameter replaced. */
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

    /** The page's as-of date, or null if it shows current data. */
    public @Nullable LocalDate getAsOf() {
        Instant past = AsOfTime.read();
        return past == null ? null : dateFormatter.date(past);
    }

    /** The formatted as-of date, with the time if one was requested. */
    public @Nullable String getAsOfWords() {
        Instant past = AsOfTime.read();
        String requested = request.getParameter(AsOfPaths.AT);
        return past == null
                ? null
                : requested != null && requested.contains("T") ? dateFormatter.moment(past) : dateFormatter.day(past);
    }

    /** The requested as-of date, on a page that can only show current data. */
    public @Nullable LocalDate getNotShown() {
        return request.getAttribute(NOT_SHOWN) instanceof Instant requested ? dateFormatter.date(requested) : null;
    }

    /** Whether the current page can be viewed as of a past date. */
    public boolean isOnRecord() {
        LayoutUserProvider.Person person = getPerson();
        return person != null && !person.guest() && asOf.isAsOf(path());
    }

    /** The latest selectable as-of date: today, even on a page that shows the past. */
    public LocalDate getLatest() {
        return dateFormatter.date(clock.present());
    }

    /**
     * The formatted {@code from} and {@code to} dates if they are in the wrong order, so that the page can explain its empty
     * result. Otherwise null.
     */
    public @Nullable List<String> getBackwards() {
        String from = request.getParameter("from");
        String to = request.getParameter("to");
        if (from == null || to == null) {
            return null;
        }
        try {
            LocalDate first = LocalDate.parse(from);
            LocalDate last = LocalDate.parse(to);
            return first.isAfter(last) ? List.of(dateFormatter.day(first), dateFormatter.day(last)) : null;
        } catch (DateTimeParseException noDays) {
            return null;
        }
    }

    /** The URL of the current page without its as-of date. */
    public String getToday() {
        return UriComponentsBuilder.fromPath(path())
                .query(request.getQueryString())
                .replaceQueryParam(AsOfPaths.AT)
                .build()
                .toUriString();
    }

    /** The path of the current page, without the query string. */
    public String getPath() {
        return path();
    }

    private String path() {
        return RequestPaths.of(request);
    }
}
