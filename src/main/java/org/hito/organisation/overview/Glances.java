package org.hito.organisation.overview;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.organisation.overview.Glance.Row;
import org.hito.organisation.register.AboutOrganisation;
import org.hito.organisation.register.AboutOrganisation.Figure;
import org.hito.organisation.register.AboutOrganisation.Line;
import org.hito.organisation.register.AboutOrganisation.Other;
import org.hito.organisation.register.AboutOrganisation.Section;
import org.hito.organisation.register.AboutOrganisation.Topic;
import org.hito.organisation.register.Organisation;
import org.hito.platform.CommunityCalendar;
import org.hito.platform.PlainName;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;

/** Makes one view of all that is known of an organisation. */
@Component
public class Glances {

    /** What a line of a phone holds. */
    private static final int FIGURES = 3;

    private static final int OTHERS = 3;

    private final ObjectProvider<AboutOrganisation> about;
    private final CommunityCalendar calendar;

    Glances(ObjectProvider<AboutOrganisation> about, CommunityCalendar calendar) {
        this.about = about;
        this.calendar = calendar;
    }

    /** @param first sections that come before those of other rooms */
    public Glance of(Organisation organisation, List<Section> first) {
        return glance(Stream.concat(first.stream(), said(it -> it.about(organisation))));
    }

    /** For a person of the organisation, who sees what is its own. */
    public Glance toItself(Organisation organisation) {
        return glance(said(it -> it.toItself(organisation)));
    }

    public List<String> signs(Organisation organisation) {
        return about.orderedStream()
                .flatMap(it -> it.signs(organisation).stream())
                .toList();
    }

    private Stream<Section> said(Function<AboutOrganisation, Optional<Section>> asked) {
        return about.orderedStream().map(asked).flatMap(Optional::stream);
    }

    private Glance glance(Stream<Section> all) {
        Map<Topic, List<Section>> sections = all.collect(Collectors.groupingBy(Section::topic));
        Timeline line = new Timeline(
                sections.values().stream().flatMap(it -> days(it).stream()).toList(), calendar.today());
        List<Other> others =
                others(sections.values().stream().flatMap(List::stream).toList());
        return new Glance(
                Stream.of(Topic.values())
                        .map(it -> row(
                                it,
                                sections.getOrDefault(it, List.of()),
                                it == Topic.TOGETHER ? others : List.of(),
                                line))
                        .toList(),
                line.years());
    }

    private static Row row(Topic topic, List<Section> sections, List<Other> others, Timeline line) {
        return new Row(
                topic,
                figures(sections),
                others.stream().limit(OTHERS).toList(),
                Math.max(0, others.size() - OTHERS),
                line.marks(days(sections)),
                sections);
    }

    /** The first of each section before the second of any. */
    private static List<Figure> figures(List<Section> sections) {
        List<Figure> figures = new ArrayList<>();
        for (int at = 0; at < FIGURES; at++) {
            for (Section it : sections) {
                it.figures().stream().skip(at).limit(1).forEach(figures::add);
            }
        }
        return figures.stream().limit(FIGURES).toList();
    }

    /** With whom it has most to do first, each once. */
    private static List<Other> others(List<Section> sections) {
        Map<String, List<Other>> named = sections.stream()
                .flatMap(it -> it.others().stream())
                .collect(Collectors.groupingBy(it -> PlainName.of(it.name()), LinkedHashMap::new, Collectors.toList()));
        return named.values().stream()
                .sorted(Comparator.comparing((List<Other> it) -> it.size()).reversed())
                .map(same -> same.stream()
                        .filter(it -> it.organisation() != null)
                        .findFirst()
                        .orElse(same.get(0)))
                .toList();
    }

    private static Collection<LocalDate> days(List<Section> sections) {
        return sections.stream()
                .flatMap(it -> it.lines().stream())
                .map(Line::day)
                .filter(Objects::nonNull)
                .toList();
    }
}
