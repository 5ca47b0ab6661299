package org.hito.workflow.paste;

import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.hito.form.FormField;
import org.hito.platform.text.NameNormaliser;

/** The other words with which people head a column for a field. They count only if no column has the field's own label. */
final class RelatedHeadings {

    private static final Set<String> ORGANISATION = Set.of(
            "entidad",
            "organizacion",
            "empresa",
            "actor",
            "institucion",
            "aportante",
            "razon social",
            "organisation",
            "firm");
    private static final Set<String> AMOUNT =
            Set.of("valor", "monto", "presupuesto", "importe", "costo", "amount", "value", "budget", "cost");
    private static final Set<String> ACTION = Set.of("accion", "actividad", "tarea", "action", "activity", "task");

    /** The keys of fields, and their words. */
    private static final Map<String, String> BY_KEY = Map.ofEntries(
            Map.entry("axis", "linea estrategica|linea|strategic line"),
            Map.entry(
                    "description|purpose|comment",
                    "descripcion|detalle|concepto|compromiso|observaciones|description|notes"),
            Map.entry("until|end|dueOn", "fecha limite|plazo|vencimiento|vigencia|hasta|deadline|due date"),
            Map.entry("owner", "encargado|lider|lead"),
            Map.entry("signatory|holder", "contacto|persona de contacto|representante|firmante|contact"),
            Map.entry("market", "mercado|pais|market|country"),
            Map.entry("state|status", "estado|status"),
            Map.entry("role", "eslabon|tipo|type"),
            Map.entry("from", "origen|source"),
            Map.entry("to", "destino|target"));

    private RelatedHeadings() {}

    /** @param heading normalised; it may be a plural */
    static boolean fit(FormField field, String heading) {
        return Stream.of(
                        heading,
                        heading.replaceAll("s\\b", ""),
                        heading.replaceAll("es\\b", ""),
                        heading.replaceAll("ies\\b", "y"))
                .distinct()
                .anyMatch(it -> fitExactly(field, it));
    }

    private static boolean fitExactly(FormField field, String heading) {
        String label = NameNormaliser.of(field.label());
        return (field.holdsOrganisation() && isOrganisation(heading))
                || (field.money() && AMOUNT.contains(heading))
                || (ACTION.contains(label) && ACTION.contains(heading))
                || (isKind(label) && isKind(heading))
                || BY_KEY.entrySet().stream()
                        .anyMatch(it -> field.key().matches(it.getKey()) && heading.matches(it.getValue()));
    }

    static boolean isOrganisation(String words) {
        return ORGANISATION.contains(words);
    }

    private static boolean isKind(String words) {
        return words.matches("(tipo|clase|type|kind)( (de|of) \\w+)?");
    }
}
