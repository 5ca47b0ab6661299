package org.hito;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.Set;

/** Groups classes into ArchUnit slices for the architecture tests. */
enum FeaturePackages implements SliceAssignment {

    /** One slice for each module's root package, and one for each package directly below it. */
    FEATURES {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String[] parts = type.getPackageName().split("\\.");
            if (parts.length < 3) {
                return SliceIdentifier.ignore();
            }
            boolean root = parts.length == 3
                    || (ADAPTERS.contains(parts[3]) && !type.getPackageName().equals(SECURITY));
            return SliceIdentifier.of(root ? parts[2] : parts[2] + "." + parts[3]);
        }
    },

    /** One slice for each package at any depth, without the adapters, which may use all subjects of their feature. */
    SUBJECTS {
        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            String name = type.getPackageName().replace(DOSSIER_LAYOUT, DOSSIER);
            return ADAPTERS.contains(name.substring(name.lastIndexOf('.') + 1))
                    ? SliceIdentifier.ignore()
                    : SliceIdentifier.of(name);
        }
    };

    /** These subpackages count as part of the package around them. */
    private static final Set<String> ADAPTERS = Set.of("web", "process");

    /** Uses all parts of its module. It cannot move below them, because stored sessions name its classes. */
    private static final String SECURITY = "org.hito.identity.web";

    private static final String DOSSIER = "org.hito.creation.dossier";

    /** One subject with the dossier, whose PDF is printed from this layout. */
    private static final String DOSSIER_LAYOUT = DOSSIER + ".layout";

    @Override
    public String getDescription() {
        return name();
    }
}
