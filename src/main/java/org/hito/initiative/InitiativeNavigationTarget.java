package org.hito.initiative;

import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** A page of an initiative, or a part of one, that the navigation links to. */
public sealed interface InitiativeNavigationTarget permits SectionPage, PagePart {

    /** The position among its siblings; smaller comes first. */
    int order();

    /** A message key. */
    String label();

    Function<Initiative, String> url();

    /** Only hides the link. The handler must still check access itself. */
    Predicate<SectionPage.Reader> condition();

    /** The suffixes of other paths that belong to it. */
    List<String> included();
}
