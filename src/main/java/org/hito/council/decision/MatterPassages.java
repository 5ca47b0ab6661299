package org.hito.council.decision;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.audit.record.SearchScope;
import org.hito.council.item.Item;
import org.hito.council.item.ItemTitles;
import org.hito.council.item.ItemVisibilitySql;
import org.hito.council.round.Round;
import org.hito.council.round.RoundAccess;
import org.hito.council.round.RoundList;
import org.springframework.stereotype.Component;

/** Lets the search find a matter's text, and the reasons of its decision. Secret ballots and undecided ones have no passages. */
@Component
class MatterPassages implements PassageSource.Declaration {

    private static final String ROUNDS = """
            SELECT r.id AS record, 0 AS part, i.initiative, coalesce(r.closed_at, r.opened_at) AS at,
              r.xmin || CASE WHEN r.outcome IS NULL THEN '' ELSE %s END AS version
            FROM council_item i JOIN council_round r ON r.item = i.id
            WHERE i.initiative = :owner OR i.initiative IS NULL AND i.body = :owner
            """.formatted(PassageSource.versionOf("council_ballot WHERE round = r.id"));

    /** Of a matter without an initiative, the submitter and the teams that were told may be readers too. */
    private static final String CANDIDATES = """
            (SELECT %s FROM council_round r JOIN council_item i ON i.id = r.item WHERE r.id = s.record)
            """.formatted(
                    ItemVisibilitySql.visibleCondition(
                            "r.id",
                            "OR i.initiative IS NULL AND i.submitter = :person OR r.id IN (SELECT round FROM council_shared_decision)"));

    private final RoundList rounds;
    private final RoundAccess access;
    private final SharedDecisions shared;
    private final ItemVisibilitySql visibility;
    private final ItemTitles titles;

    MatterPassages(
            RoundList rounds,
            RoundAccess access,
            SharedDecisions shared,
            ItemVisibilitySql visibility,
            ItemTitles titles) {
        this.rounds = rounds;
        this.access = access;
        this.shared = shared;
        this.visibility = visibility;
        this.titles = titles;
    }

    @Override
    public List<PassageSource> passageSources() {
        return List.of(new PassageSource(
                "round", Kind.MATTER, ROUNDS, this::candidates, it -> passages(rounds.get(it.record())), this::read));
    }

    private String candidates(SearchScope scope) {
        scope.bind(visibility::bind);
        return CANDIDATES;
    }

    private Optional<Text> read(Ref ref) {
        Round round = rounds.get(ref.record());
        Item item = round.item();
        if (!access.mayReadDocuments(item.id())) {
            return Optional.empty();
        }
        String title = titles.say(item.title());
        return Optional.of(
                access.sees(round)
                        ? new Text(
                                item.subject(),
                                title,
                                "/rounds/" + round.id(),
                                passages(round).toList())
                        : new Text(
                                item.subject(),
                                title,
                                "/decisions/" + round.id() + "/summary",
                                Passage.of("", "", shared.visible(round.id()).text())
                                        .toList()));
    }

    private static Stream<Passage> passages(Round round) {
        Stream<Passage> reasons = round.secret() || round.end().outcome() == null
                ? Stream.empty()
                : round.remarks("", "").stream().flatMap(it -> Passage.of(it.institution(), "", it.grounds()));
        return Stream.concat(
                Stream.of(round.text(), round.end().grounds()).flatMap(it -> Passage.of("", "", it)), reasons);
    }
}
