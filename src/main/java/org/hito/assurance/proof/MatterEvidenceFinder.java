package org.hito.assurance.proof;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.council.condition.ConditionList;
import org.hito.council.condition.TrackedCondition;
import org.hito.council.item.FrozenDocuments;
import org.hito.council.item.Item;
import org.hito.council.round.Round;
import org.hito.creation.dossier.FrozenDossier;
import org.hito.creation.dossier.FrozenDossiers;
import org.springframework.stereotype.Component;

/** Finds the evidence files of a matter that was submitted to a council. */
@Component
class MatterEvidenceFinder {

    private static final Pattern NAMED = Pattern.compile("\"([0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12})\"");

    private final FrozenDossiers dossiers;
    private final List<FrozenDocuments> frozenDocuments;
    private final ConditionList conditions;

    MatterEvidenceFinder(FrozenDossiers dossiers, List<FrozenDocuments> frozenDocuments, ConditionList conditions) {
        this.dossiers = dossiers;
        this.frozenDocuments = frozenDocuments;
        this.conditions = conditions;
    }

    /**
     * The ids of the files that the body received, that its dossier, sheets, plans and reports mention, and that show that
     * conditions were met. The result also contains other ids that those documents mention.
     */
    Set<String> of(Item item, List<Round> itemRounds) {
        Stream<String> shown = conditions
                .ofRounds(itemRounds.stream().map(Round::id).toList())
                .stream()
                .map(TrackedCondition::evidence)
                .filter(Objects::nonNull)
                .flatMap(it -> it.documents().stream());
        Stream<String> named = Stream.concat(
                        dossiers.ofItem(item.id()).map(FrozenDossier::content).stream(),
                        item.papers().stream()
                                .flatMap(itemDocument ->
                                        frozenDocuments.stream().flatMap(it -> it.text(itemDocument.href()).stream())))
                .flatMap(it -> NAMED.matcher(it).results())
                .map(it -> it.group(1));
        Stream<String> given = item.papers().stream().map(it -> it.href().replaceFirst(".*/", ""));
        return Stream.of(given, named, shown).flatMap(it -> it).collect(Collectors.toUnmodifiableSet());
    }
}
