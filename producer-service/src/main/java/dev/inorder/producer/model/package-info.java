/**
 * The records and pure rules that several features share. They use no other package of the
 * producer.
 */
@NullMarked
package dev.inorder.producer.model;

import org.jspecify.annotations.NullMarked;
