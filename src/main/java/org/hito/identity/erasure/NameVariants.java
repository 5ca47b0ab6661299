package org.hito.identity.erasure;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.platform.text.NameNormaliser;

/** Derives the short forms of a person's name: two or more words of the full name, in their order. */
final class NameVariants {

    /** A name with more words is that of an office, not a person, and its parts could mean anything. */
    private static final int MOST = 6;

    /** Name particles, which belong to the following word. */
    private static final Set<String> JOINING = Set.of(
            "de", "del", "la", "las", "los", "el", "al", "y", "e", "da", "das", "do", "dos", "di", "van", "von", "san",
            "santa");

    /** Common second given names. In three-word names, they distinguish "Juan Carlos Pérez" from "Yolima Barrientos Cuervo". */
    private static final Set<String> GIVEN = Set.copyOf(Arrays.asList(
            ("adriana alberto alejandra alejandro alexander alfonso alfredo alicia alonso amparo ana andrea andres angel angela"
                            + " angeles angelica antonia antonio armando arturo augusto aurora beatriz camila camilo carlos carmen"
                            + " carolina catalina cecilia cesar clara claudia consuelo cristina daniel daniela dario david diana diego"
                            + " edgar eduardo elena eliana elisa elizabeth emilia emilio enrique ernesto esperanza esteban eugenia eugenio"
                            + " fabian felipe fernanda fernando francisco gabriel gabriela gerardo gloria guillermo gustavo helena hernando"
                            + " humberto ignacio ines isabel ivan jaime javier jesus joaquin jorge jose juan juana julian juliana julio"
                            + " laura leonardo leonor leticia liliana lorena lucia luis luisa luz manuel manuela marcela margarita maria"
                            + " mariana mario marta martha martin mateo mauricio mercedes miguel milena monica natalia nicolas oscar pablo"
                            + " paola patricia paula pedro pilar rafael ramiro ramon raul ricardo roberto rocio rodrigo rosa rosario ruben"
                            + " samuel sandra santiago sebastian sergio sofia stella susana teresa tomas valentina vicente victor"
                            + " victoria viviana yaneth")
                    .split(" ")));

    /** @param given whether it appears to consist only of given names */
    record Form(String words, boolean given) {}

    private NameVariants() {}

    /** The longest forms come first. A two-word name has none. */
    static List<Form> of(String name) {
        List<String> parts = parts(name);
        int count = parts.size();
        if (count < 2 || count > MOST) {
            return List.of();
        }
        int given = count > 3 ? count - 2 : count == 3 && isGivenName(parts.get(1)) ? 2 : 1;
        Map<String, Form> forms = new LinkedHashMap<>();
        IntStream.range(1, 1 << count)
                .boxed()
                .filter(it -> Integer.bitCount(it) > 1)
                .sorted(Comparator.comparing(it -> -Integer.bitCount(it)))
                .map(chosen -> new Form(
                        withoutJoining(IntStream.range(0, count)
                                .filter(it -> (chosen >> it & 1) == 1)
                                .mapToObj(parts::get)
                                .collect(Collectors.joining(" "))),
                        chosen < 1 << given))
                .forEach(it -> forms.putIfAbsent(NameNormaliser.of(it.words), it));
        forms.remove(NameNormaliser.of(name));
        return List.copyOf(forms.values());
    }

    /** Whether the words could refer to a person with that name, which contains them in the same order. */
    static boolean fits(String text, String name) {
        List<String> rest = Arrays.asList(NameNormaliser.of(name).split(" "));
        for (String word : NameNormaliser.of(text).split(" ")) {
            int at = rest.indexOf(word);
            if (at < 0) {
                return false;
            }
            rest = rest.subList(at + 1, rest.size());
        }
        return true;
    }

    /** Splits a name into words with their particles, as in "de la Cruz". Titles and initials are dropped. */
    private static List<String> parts(String name) {
        List<String> parts = new ArrayList<>();
        String joining = "";
        for (String word : name.strip().split("[\\s\u00a0\\p{Pd}]+")) {
            if (JOINING.contains(NameNormaliser.of(word))) {
                joining += word + " ";
            } else if (NameNormaliser.of(word).length() > 1 && !word.endsWith(".")) {
                parts.add(joining + word);
                joining = "";
            }
        }
        return parts;
    }

    private static boolean isGivenName(String part) {
        return GIVEN.contains(NameNormaliser.of(part.substring(part.lastIndexOf(' ') + 1)));
    }

    private static String withoutJoining(String form) {
        String rest = form;
        while (JOINING.contains(NameNormaliser.of(rest.substring(0, Math.max(0, rest.indexOf(' ')))))) {
            rest = rest.substring(rest.indexOf(' ') + 1);
        }
        return rest;
    }
}
