package org.hito;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Set;

/**
 * Groups classes into ArchUnit slices for the architecture tests: one for each module's root package, and one for each
 * package directly below it.
 */
final class FeaturePackages implements SliceAssignment {

    /** These subpackages count as part of the package around them. */
    private static final Set<String> ADAPTERS = Set.of("web", "process");

    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
        String[] parts = type.getPackageName().split("\\.");
        if (parts.length < 3) {
            return SliceIdentifier.ignore();
        }
        boolean root = parts.length == 3 || ADAPTERS.contains(parts[3]);
        return SliceIdentifier.of(root ? parts[2] : parts[2] + "." + parts[3]);
    }

    @Override
    public String getDescription() {
        return "feature packages";
    }
}
