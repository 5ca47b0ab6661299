package org.hito.council.minutes.pdf;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.audit.record.SearchScope;
import org.hito.council.minutes.Minutes;
import org.hito.council.minutes.MinutesAccess;
import org.hito.council.minutes.MinutesCopies;
import org.hito.council.minutes.MinutesList;
import org.hito.council.minutes.MinutesStatus;
import org.hito.council.minutes.MinutesTable;
import org.hito.council.minutes.MinutesText;
import org.hito.council.minutes.MinutesText.Part;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lets the search find each point of approved minutes, in the reader's copy or in the extract of the reader's team. */
@Component
class MinutesPassages implements PassageSource.Declaration {

    /** Part 0 is all that belongs to no point. */
    private static final String POINTS = """
            SELECT m.id AS record, p.number AS part, p.initiative, m.about AS at, m.xmin AS version
            FROM council_minutes m, LATERAL (SELECT 0 AS number, CAST(NULL AS uuid) AS initiative
              UNION ALL SELECT p.number, i.initiative FROM council_session_point p JOIN council_item i ON i.id = p.item WHERE p.session = m.session
              UNION ALL SELECT 1, i.initiative FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.id = m.round) p
            WHERE m.body = :owner AND m.status <> 'DRAFT'
            """;

    private final MinutesTable table;
    private final MinutesList list;
    private final MinutesAccess access;
    private final MinutesCopies copies;
    private final MinutesExtracts extracts;
    private final MessageSource messages;

    MinutesPassages(
            MinutesTable table,
            MinutesList list,
            MinutesAccess access,
            MinutesCopies copies,
            MinutesExtracts extracts,
            MessageSource messages) {
        this.table = table;
        this.list = list;
        this.access = access;
        this.copies = copies;
        this.extracts = extracts;
        this.messages = messages;
    }

    @Override
    public List<PassageSource> passageSources() {
        return List.of(
                new PassageSource("minutes", Kind.POINT, POINTS, this::candidates, this::inBothLanguages, this::read));
    }

    private String candidates(SearchScope scope) {
        return "(SELECT it.status = 'SIGNED' AND %s OR %s FROM council_minutes it WHERE it.id = s.record)"
                .formatted(scope.worksIn("s.initiative"), list.searchCondition(scope));
    }

    private Stream<Passage> inBothLanguages(Ref ref) {
        return table.find(ref.record()).stream()
                .flatMap(it -> Stream.of(it.spanish(), it.english()))
                .flatMap(it -> passages(it, ref.part()));
    }

    private Optional<Text> read(Ref ref) {
        Minutes minutes = table.find(ref.record())
                .filter(it -> it.status() != MinutesStatus.DRAFT)
                .orElse(null);
        if (minutes == null) {
            return Optional.empty();
        }
        String language = LocaleContextHolder.getLocale().getLanguage();
        MinutesText text = minutes.in(language);
        String path = "/minutes/" + minutes.id();
        String title = text.title() + Passage.CELLS + text.body();
        if (access.sees(minutes)) {
            Set<Integer> hidden = access.hiddenPoints(minutes);
            if (hidden.contains(ref.part())) {
                return Optional.empty();
            }
            text = copies.text(minutes, language, hidden);
        } else if (ref.initiative() != null && extracts.mayRead(minutes, ref.initiative())) {
            path += "/extracts/" + ref.initiative();
            title = messages.getMessage("search.place.extract", new Object[] {title}, LocaleContextHolder.getLocale());
        } else {
            return Optional.empty();
        }
        return Optional.of(
                new Text(minutes.id(), title, path, passages(text, ref.part()).toList()));
    }

    private static Stream<Passage> passages(MinutesText text, int point) {
        List<Part> parts = text.parts().stream()
                .filter(it -> Objects.requireNonNullElse(it.point(), 0) == point)
                .toList();
        if (point == 0) {
            return parts.stream().flatMap(it -> Passage.of(it.heading(), "", lines(Stream.of(it))));
        }
        return parts.stream()
                .limit(1)
                .flatMap(first ->
                        Passage.of(first.heading(), "#point-" + point, first.heading() + "\n" + lines(parts.stream())));
    }

    private static String lines(Stream<Part> parts) {
        return parts.flatMap(part -> Stream.of(
                        part.facts().stream().map(MinutesText.Fact::value),
                        part.sentences().stream(),
                        Stream.ofNullable(part.table())
                                .flatMap(it -> it.rows().stream())
                                .map(it -> String.join(Passage.CELLS, it))))
                .flatMap(Function.identity())
                .collect(Collectors.joining("\n"));
    }
}
