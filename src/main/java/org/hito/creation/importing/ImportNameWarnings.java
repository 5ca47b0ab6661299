package org.hito.creation.importing;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.InitiativeAccess.Sight;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.Organisations;
import org.hito.platform.colombia.TaxId;
import org.hito.platform.text.NameNormaliser;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Warns about names before an initiative is imported: an initiative that already exists, and commitments by an organisation
 * that is not listed as a participant.
 */
@Component
public class ImportNameWarnings {

    private final Initiatives initiatives;
    private final InitiativeAccess access;
    private final Organisations organisations;
    private final MessageSource texts;

    ImportNameWarnings(
            Initiatives initiatives, InitiativeAccess access, Organisations organisations, MessageSource texts) {
        this.initiatives = initiatives;
        this.access = access;
        this.organisations = organisations;
        this.texts = texts;
    }

    /** @param data answers of the form as they were typed */
    public List<String> warnings(ObjectNode data) {
        Stream<String> here = initiatives.activeWithName(data.path("name").asString("")).stream()
                .filter(it -> access.sight(it) != Sight.NONE)
                .map(it -> text("creation.arrival.known.initiative", it.name(), it.reference()));
        Set<String> participantNames = names(data.path("actors"), "name")
                .map(ImportNameWarnings::plain)
                .collect(Collectors.toSet());
        Stream<String> nobody = Stream.concat(
                        names(data.path("commitments"), "actor"), names(data.path("cash"), "contributor"))
                .filter(it -> !participantNames.contains(plain(it)))
                .filter(it -> organisations.similar(it).stream()
                        .noneMatch(known -> plain(known.name()).equals(plain(it))))
                .distinct()
                .map(it -> text("creation.arrival.known.nobody", it));
        return Stream.of(here, otherNames(data).stream(), nobody)
                .flatMap(it -> it)
                .toList();
    }

    /** Warns of participants whose tax id belongs to another name, in the register or in an earlier row. */
    private List<String> otherNames(ObjectNode data) {
        Map<String, String> holders = new HashMap<>();
        List<String> warnings = new ArrayList<>();
        for (JsonNode participant : data.path("actors")) {
            String name = participant.path("name").asString("");
            TaxId.read(participant.path("taxId").asString(""))
                    .map(taxId -> holders.computeIfAbsent(
                            taxId.written(), it -> organisations.withTaxId(it).orElse(name)))
                    .filter(holder -> !plain(holder).equals(plain(name)))
                    .ifPresent(holder -> warnings.add(text("creation.arrival.known.tax-id", name, holder)));
        }
        return warnings;
    }

    private static Stream<String> names(JsonNode rows, String key) {
        return rows.valueStream().map(it -> it.path(key).asString("").strip()).filter(it -> !it.isEmpty());
    }

    private static String plain(String name) {
        return NameNormaliser.withoutLegalForm(name);
    }

    private String text(String key, Object... args) {
        return String.valueOf(texts.getMessage(key, args, LocaleContextHolder.getLocale()));
    }
}
