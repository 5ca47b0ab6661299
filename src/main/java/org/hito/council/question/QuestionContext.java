package org.hito.council.question;

import java.util.UUID;
import org.hito.council.item.Item;

/**
 * A question together with the item that it is about.
 *
 * @param round the round on whose page the question is shown
 */
record QuestionContext(UUID round, Item item, MemberQuestion question) {}
