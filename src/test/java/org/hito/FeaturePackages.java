package org.hito;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Set;

/** Assigns each class to its module's root package or to one of the packages directly below it. */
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
