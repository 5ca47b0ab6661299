package org.hito.council.item;

import java.util.List;
import org.hito.form.FormOption;

/** Lets the module that submits a matter list the steps of the work behind it, so that a vote to return it can name them. */
public interface ItemSteps {

    /** The form ids and titles of the steps that were done. Empty if the matter has no steps. */
    List<FormOption> done(Item item);

    /** Those of them that the team could rework after a return. */
    List<FormOption> repeatable(Item item);
}
