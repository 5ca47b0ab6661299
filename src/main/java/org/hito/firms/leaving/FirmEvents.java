package org.hito.firms.leaving;

import java.util.List;
import java.util.UUID;

/** What a part of the product knows of firms and an initiative, for whoever sees its work. */
public interface FirmEvents {

    List<FirmEvent> of(UUID initiative);
}
