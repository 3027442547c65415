/** The API and the file through which users define and operate subscriptions. */
@NullMarked
package dev.inorder.consumer.subscription;

import org.jspecify.annotations.NullMarked;
