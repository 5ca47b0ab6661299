package org.hito.organisation.overview;

import java.time.LocalDate;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.register.Organisation;
import org.hito.organisation.register.OrganisationProfileSource;
import org.hito.organisation.register.OrganisationProfileSource.RelatedOrganisation;
import org.hito.organisation.register.OrganisationProfileSource.Section;
import org.hito.organisation.register.TimelineEntry;
import org.hito.organisation.register.TimelineKind;
import org.hito.platform.community.CommunityCalendar;
import org.hito.platform.text.NameNormaliser;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Assembles the profile of an organisation from all {@link OrganisationProfileSource} components. */
@Component
public class FirmProfiles {

    private static final int NAMED_PARTNERS = 3;
    private static final OrganisationProfileSource DEFAULTS = new OrganisationProfileSource() {};
    private static final List<TimelineKind> SUMMARISED = List.of(
            TimelineKind.NEEDS,
            TimelineKind.SERVICES,
            TimelineKind.SALES,
            TimelineKind.MONEY,
            TimelineKind.PARTNERSHIPS);

    private record Part(Section section, TimelineKind kind, List<String> summary) {

        Part(OrganisationProfileSource source, Section section) {
            this(section, source.kind(section), source.summary(section));
        }

        Stream<TimelineEntry> entries() {
            return section.lines().stream().map(it -> new TimelineEntry(kind, section.title(), it));
        }
    }

    private final ObjectProvider<OrganisationProfileSource> sources;
    private final CommunityCalendar calendar;
    private final MessageSource messages;

    FirmProfiles(
            ObjectProvider<OrganisationProfileSource> sources, CommunityCalendar calendar, MessageSource messages) {
        this.sources = sources;
        this.calendar = calendar;
        this.messages = messages;
    }

    /** @param loaded sections that the caller has read itself */
    public FirmProfile of(Organisation organisation, List<Section> loaded) {
        return profile(
                Stream.concat(loaded.stream().map(it -> new Part(DEFAULTS, it)), parts(it -> it.about(organisation)))
                        .toList(),
                sources.orderedStream().flatMap(it -> it.timeline(organisation).stream()));
    }

    /** For a user of the organisation itself. */
    public FirmProfile toItself(Organisation organisation) {
        return profile(parts(it -> it.selfServiceSection(organisation)).toList(), Stream.empty());
    }

    /** Warnings that the organisation may leave. */
    public List<String> signs(Organisation organisation) {
        return sources.orderedStream()
                .flatMap(it -> it.signs(organisation).stream())
                .toList();
    }

    private Stream<Part> parts(Function<OrganisationProfileSource, Optional<Section>> read) {
        return sources.orderedStream().flatMap(source -> read.apply(source).map(it -> new Part(source, it)).stream());
    }

    private FirmProfile profile(List<Part> parts, Stream<TimelineEntry> further) {
        List<TimelineEntry> entries =
                Stream.concat(further, parts.stream().flatMap(Part::entries)).toList();
        Predicate<TimelineEntry> ongoing = it -> calendar.ahead(day(it));
        Comparator<TimelineEntry> byDay = Comparator.comparing(FirmProfiles::day);
        Map<TimelineKind, List<String>> summary = new EnumMap<>(TimelineKind.class);
        SUMMARISED.forEach(kind -> summary.put(kind, summary(kind, parts)));
        return new FirmProfile(
                parts.stream()
                        .map(Part::section)
                        .sorted(Comparator.comparing(Section::topic))
                        .toList(),
                summary,
                entries.stream().filter(ongoing).sorted(byDay).toList(),
                entries.stream()
                        .filter(ongoing.negate())
                        .sorted(byDay.reversed())
                        .toList());
    }

    private static LocalDate day(TimelineEntry entry) {
        return Objects.requireNonNullElse(entry.line().day(), LocalDate.MAX);
    }

    private List<String> summary(TimelineKind kind, List<Part> parts) {
        Stream<String> phrases = parts.stream().filter(it -> it.kind() == kind).flatMap(it -> it.summary().stream());
        return (kind == TimelineKind.PARTNERSHIPS ? Stream.concat(phrases, partners(parts).stream()) : phrases)
                .toList();
    }

    /** Names the organisations that it works with most often. */
    private Optional<String> partners(List<Part> parts) {
        Map<String, List<String>> byName = parts.stream()
                .flatMap(it -> it.section().others().stream())
                .map(RelatedOrganisation::name)
                .collect(Collectors.groupingBy(NameNormaliser::of, LinkedHashMap::new, Collectors.toList()));
        if (byName.isEmpty()) {
            return Optional.empty();
        }
        String names = byName.values().stream()
                .sorted(Comparator.comparingInt(it -> -it.size()))
                .limit(NAMED_PARTNERS)
                .map(it -> it.get(0))
                .collect(Collectors.joining(", "));
        Object[] arguments = {names, Math.max(0, byName.size() - NAMED_PARTNERS)};
        return Optional.of(messages.getMessage("glance.partners", arguments, LocaleContextHolder.getLocale()));
    }
}
